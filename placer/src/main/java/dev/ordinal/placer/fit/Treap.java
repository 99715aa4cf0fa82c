package dev.ordinal.placer.fit;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Machines by rank, in a balanced tree whose nodes know the greatest measures below them. A search
 * skips each subtree in which no machine reaches its thresholds.
 *
 * <p>These measures are upper bounds. A change only raises them, which needs no look at the
 * siblings, and a search that they have misled lowers them again.
 */
final class Treap {
  private @Nullable Node root;

  /** Counts the machines that have reached the thresholds of a search. */
  private long reached;

  void add(Node node) {
    node.left = null;
    node.right = null;
    root = insert(root, node);
  }

  /** Its rank must be the one with which it was added. */
  void remove(Node node) {
    root = delete(Objects.requireNonNull(root), node);
  }

  /** A measure of {@code node} has risen, but its rank is the same. */
  void raise(Node node) {
    Node tree = Objects.requireNonNull(root);
    while (raised(tree, node) != node) {
      tree = Objects.requireNonNull(isBefore(node, tree) ? tree.left : tree.right);
    }
  }

  boolean isEmpty() {
    return root == null;
  }

  /** The first machine from the rank {@code from} on, and then from the start, that is accepted. */
  @Nullable Machine first(long[] thresholds, double from, Predicate<Machine> accepts) {
    Machine found = search(root, thresholds, from, accepts);
    return found != null || from == Double.NEGATIVE_INFINITY
        ? found
        : search(root, thresholds, Double.NEGATIVE_INFINITY, accepts);
  }

  private @Nullable Machine search(
      @Nullable Node node, long[] thresholds, double from, Predicate<Machine> accepts) {
    if (node == null || !reaches(node.greatest, thresholds) || isKnownToFail(node, thresholds)) {
      return null;
    }
    if (node.rank < from) {
      return search(node.right, thresholds, from, accepts);
    }
    long before = reached;
    Machine found = search(node.left, thresholds, from, accepts);
    if (found == null && reaches(node.measures, thresholds)) {
      reached++;
      found = accepts.test(node.machine) ? node.machine : null;
    }
    if (found == null) {
      found = search(node.right, thresholds, Double.NEGATIVE_INFINITY, accepts);
    }
    // One machine may have the CPUs and another the memory, so the greatest measures can deceive.
    if (reached == before && from == Double.NEGATIVE_INFINITY) {
      summed(node).unreached = thresholds;
    }
    return found;
  }

  private static boolean isKnownToFail(Node node, long[] thresholds) {
    long[] unreached = node.unreached;
    for (int i = 0; unreached != null && i < node.measures.length; i++) {
      if (thresholds[i] < unreached[i]) {
        return false;
      }
    }
    return unreached != null;
  }

  /** {@code thresholds} may be longer. */
  static boolean reaches(long[] measures, long[] thresholds) {
    for (int i = 0; i < measures.length; i++) {
      if (measures[i] < thresholds[i]) {
        return false;
      }
    }
    return true;
  }

  private static Node insert(@Nullable Node tree, Node node) {
    if (tree == null) {
      return summed(node);
    }
    if (isBefore(node, tree)) {
      Node left = insert(tree.left, node);
      tree.left = left;
      if (priority(left) > priority(tree)) {
        tree.left = left.right;
        left.right = summed(tree);
        return summed(left);
      }
    } else {
      Node right = insert(tree.right, node);
      tree.right = right;
      if (priority(right) > priority(tree)) {
        tree.right = right.left;
        right.left = summed(tree);
        return summed(right);
      }
    }
    return raised(tree, node);
  }

  private static @Nullable Node delete(Node tree, Node node) {
    if (tree == node) {
      return join(node.left, node.right);
    }
    if (isBefore(node, tree)) {
      tree.left = delete(Objects.requireNonNull(tree.left), node);
    } else {
      tree.right = delete(Objects.requireNonNull(tree.right), node);
    }
    return tree;
  }

  private static @Nullable Node join(@Nullable Node low, @Nullable Node high) {
    if (low == null || high == null) {
      return low == null ? high : low;
    }
    if (priority(low) > priority(high)) {
      low.right = join(low.right, high);
      return summed(low);
    }
    high.left = join(low, high.left);
    return summed(high);
  }

  private static boolean isBefore(Node one, Node other) {
    return one.rank < other.rank || (one.rank == other.rank && one.lot < other.lot);
  }

  /** The low bits of the lot, because its high bits order equal ranks. */
  private static int priority(Node node) {
    return (int) node.lot;
  }

  private static Node raised(Node tree, Node below) {
    for (int i = 0; i < tree.greatest.length; i++) {
      tree.greatest[i] = Math.max(tree.greatest[i], below.measures[i]);
    }
    tree.unreached = null;
    return tree;
  }

  private static Node summed(Node node) {
    Node left = node.left;
    Node right = node.right;
    for (int i = 0; i < node.greatest.length; i++) {
      long greatest =
          left == null ? node.measures[i] : Math.max(node.measures[i], left.greatest[i]);
      node.greatest[i] = right == null ? greatest : Math.max(greatest, right.greatest[i]);
    }
    node.unreached = null;
    return node;
  }
}
