package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values whose ranges contain a key. Single keys are hashed. Other ranges form an
 * interval tree, which is balanced as an AVL tree, so a change takes logarithmic time.
 */
final class RangeIndex<V> {
  private static final Comparator<@Nullable Key> ENDS =
      Comparator.nullsLast(Comparator.<Key>naturalOrder());

  private final Map<Key, Set<V>> byKey = new HashMap<>();
  private @Nullable Node<V> root;

  /** Nodes are ordered by the starts of their ranges, and then by the ends. */
  private static final class Node<V> {
    private final KeyRange range;
    private final Set<V> values = new LinkedHashSet<>(2);
    private @Nullable Node<V> left;
    private @Nullable Node<V> right;
    private int height;

    /** The highest end in the subtree; null if one range has no end. */
    private @Nullable Key lastEnd;

    Node(KeyRange range) {
      this.range = range;
    }

    /** Sets its children, and returns it. */
    Node<V> over(@Nullable Node<V> lower, @Nullable Node<V> higher) {
      left = lower;
      right = higher;
      height = 1 + Math.max(height(lower), height(higher));
      lastEnd = later(range.end(), later(lastEnd(lower), lastEnd(higher)));
      return this;
    }

    /** The same with rotations, for children whose heights differ by at most two. */
    Node<V> balancedOver(@Nullable Node<V> lower, @Nullable Node<V> higher) {
      if (lower != null && lower.height > height(higher) + 1) {
        Node<V> inner = lower.right;
        return inner != null && inner.height > height(lower.left)
            ? inner.over(lower.over(lower.left, inner.left), over(inner.right, higher))
            : lower.over(lower.left, over(inner, higher));
      }
      if (higher != null && higher.height > height(lower) + 1) {
        Node<V> inner = higher.left;
        return inner != null && inner.height > height(higher.right)
            ? inner.over(over(lower, inner.left), higher.over(inner.right, higher.right))
            : higher.over(over(lower, inner), higher.right);
      }
      return over(lower, higher);
    }
  }

  void add(KeyRange range, V value) {
    if (EtcdKeys.isOneKey(range)) {
      byKey.computeIfAbsent(range.start(), _ -> new LinkedHashSet<>(2)).add(value);
    } else {
      root = change(root, range, values -> values.add(value));
    }
  }

  void remove(KeyRange range, V value) {
    if (EtcdKeys.isOneKey(range)) {
      byKey.computeIfPresent(range.start(), (_, values) -> without(values, value));
    } else {
      root = change(root, range, values -> values.remove(value));
    }
  }

  private static <V> @Nullable Set<V> without(Set<V> values, V value) {
    values.remove(value);
    return values.isEmpty() ? null : values;
  }

  /** {@code each} must not change the index. */
  void forEachAt(Key key, Consumer<V> each) {
    Set<V> exact = byKey.get(key);
    if (exact != null) {
      exact.forEach(each);
    }
    search(root, key, each);
  }

  /** Edits the values of {@code range}, and returns the new root. A range without any leaves. */
  private static <V> @Nullable Node<V> change(
      @Nullable Node<V> tree, KeyRange range, Consumer<Set<V>> edit) {
    Node<V> node = tree == null ? new Node<>(range) : tree;
    int order = range.start().compareTo(node.range.start());
    order = order != 0 ? order : ENDS.compare(range.end(), node.range.end());
    if (order < 0) {
      return node.balancedOver(change(node.left, range, edit), node.right);
    }
    if (order > 0) {
      return node.balancedOver(node.left, change(node.right, range, edit));
    }
    edit.accept(node.values);
    if (!node.values.isEmpty()) {
      return node.over(node.left, node.right);
    }
    return node.right == null
        ? node.left
        : first(node.right).balancedOver(node.left, withoutFirst(node.right));
  }

  private static <V> Node<V> first(Node<V> tree) {
    return tree.left == null ? tree : first(tree.left);
  }

  private static <V> @Nullable Node<V> withoutFirst(Node<V> tree) {
    return tree.left == null ? tree.right : tree.balancedOver(withoutFirst(tree.left), tree.right);
  }

  private static int height(@Nullable Node<?> tree) {
    return tree == null ? 0 : tree.height;
  }

  private static @Nullable Key lastEnd(@Nullable Node<?> tree) {
    return tree == null ? Key.EMPTY : tree.lastEnd;
  }

  private static @Nullable Key later(@Nullable Key one, @Nullable Key other) {
    return ENDS.compare(one, other) >= 0 ? one : other;
  }

  private static <V> void search(@Nullable Node<V> tree, Key key, Consumer<V> each) {
    if (tree == null || ENDS.compare(tree.lastEnd, key) <= 0) {
      return;
    }
    search(tree.left, key, each);
    if (tree.range.start().compareTo(key) <= 0) {
      if (tree.range.contains(key)) {
        tree.values.forEach(each);
      }
      search(tree.right, key, each);
    }
  }
}
