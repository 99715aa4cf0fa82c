package dev.ordinal.scheduler.chain;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted set of instances, or of entries for them, with access by position. Reads and
 * changes take logarithmic time.
 *
 * <p>It is a persistent treap whose priorities are hashes of the instances' IDs. Its shape thus
 * depends only on its content, and two versions share all subtrees in which they do not differ.
 * Each subtree knows its largest free amounts, so a search skips those in which a task cannot fit.
 */
@SuppressWarnings("ReferenceEquality") // Identity shows what two versions share.
final class IndexedSet<T> extends AbstractList<T> {
  private final Comparator<T> order;
  private final Function<T, Instance> instance;
  private final @Nullable Node<T> root;

  private IndexedSet(Comparator<T> order, Function<T, Instance> instance, @Nullable Node<T> root) {
    this.order = order;
    this.instance = instance;
    this.root = root;
  }

  /**
   * An empty set.
   *
   * @param instance has the same ID for elements that {@code order} finds equal
   */
  static <T> IndexedSet<T> empty(Comparator<T> order, Function<T, Instance> instance) {
    return new IndexedSet<>(order, instance, null);
  }

  private static final class Node<T> {
    final T element;
    final int priority;
    final int size;
    final Dimensions room;
    final Dimensions roomMax;
    final @Nullable Node<T> left;
    final @Nullable Node<T> right;

    Node(
        T element, int priority, Dimensions room, @Nullable Node<T> left, @Nullable Node<T> right) {
      this.element = element;
      this.priority = priority;
      this.size = size(left) + 1 + size(right);
      this.room = room;
      Dimensions most = left == null ? room : left.roomMax.max(room);
      this.roomMax = right == null ? most : most.max(right.roomMax);
      this.left = left;
      this.right = right;
    }

    Node<T> over(@Nullable Node<T> newLeft, @Nullable Node<T> newRight) {
      return newLeft == left && newRight == right
          ? this
          : new Node<>(element, priority, room, newLeft, newRight);
    }
  }

  private record Split<T>(@Nullable Node<T> before, @Nullable T equal, @Nullable Node<T> after) {}

  private static int size(@Nullable Node<?> node) {
    return node == null ? 0 : node.size;
  }

  /** Mixes the bits as MurmurHash3 does, since similar names have similar hash codes. */
  private int priority(T element) {
    int hash = instance.apply(element).id().hashCode();
    hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
    hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
    return hash ^ (hash >>> 16);
  }

  private Dimensions room(T element) {
    return Dimensions.of(instance.apply(element).free());
  }

  /** A set in the same order that holds only {@code distinct}. */
  IndexedSet<T> holding(Iterable<T> distinct) {
    List<T> sorted = new ArrayList<>();
    distinct.forEach(sorted::add);
    sorted.sort(order);
    int[] priorities = sorted.stream().mapToInt(this::priority).toArray();
    return new IndexedSet<>(order, instance, build(sorted, priorities, 0, sorted.size()));
  }

  private @Nullable Node<T> build(List<T> sorted, int[] priorities, int from, int until) {
    if (from == until) {
      return null;
    }
    int top = from;
    for (int index = from + 1; index < until; index++) {
      top = priorities[index] > priorities[top] ? index : top;
    }
    return new Node<>(
        sorted.get(top),
        priorities[top],
        room(sorted.get(top)),
        build(sorted, priorities, from, top),
        build(sorted, priorities, top + 1, until));
  }

  @Override
  public int size() {
    return size(root);
  }

  @Override
  public T get(int index) {
    int rest = Objects.checkIndex(index, size());
    Node<T> node = Objects.requireNonNull(root);
    while (rest != size(node.left)) {
      boolean isLeft = rest < size(node.left);
      rest -= isLeft ? 0 : size(node.left) + 1;
      node = Objects.requireNonNull(isLeft ? node.left : node.right);
    }
    return node.element;
  }

  /** The element for which {@code direction} is 0. It is negative for those after that one. */
  @Nullable T find(ToIntFunction<T> direction) {
    Node<T> node = root;
    while (node != null) {
      int side = direction.applyAsInt(node.element);
      if (side == 0) {
        return node.element;
      }
      node = side < 0 ? node.left : node.right;
    }
    return null;
  }

  /** The first element that has capacity for {@code task} and passes {@code test}. */
  @Nullable T first(Dimensions task, Predicate<T> test) {
    return first(root, task, test);
  }

  private @Nullable T first(@Nullable Node<T> node, Dimensions task, Predicate<T> test) {
    if (node == null || !node.roomMax.holds(task)) {
      return null;
    }
    T before = first(node.left, task, test);
    if (before != null) {
      return before;
    }
    return node.room.holds(task) && test.test(node.element)
        ? node.element
        : first(node.right, task, test);
  }

  /** The elements before position {@code until} that have capacity for {@code task}, in order. */
  List<T> withRoom(Dimensions task, int until) {
    List<T> found = new ArrayList<>();
    collect(root, task, until, found);
    return found;
  }

  private void collect(@Nullable Node<T> node, Dimensions task, int until, List<T> found) {
    if (node != null && until > 0 && node.roomMax.holds(task)) {
      collect(node.left, task, until, found);
      if (size(node.left) < until && node.room.holds(task)) {
        found.add(node.element);
      }
      collect(node.right, task, until - size(node.left) - 1, found);
    }
  }

  /** The number of elements that pass {@code test}. They must come before all others. */
  int countLeading(Predicate<T> test) {
    int count = 0;
    Node<T> node = root;
    while (node != null) {
      boolean passes = test.test(node.element);
      count += passes ? size(node.left) + 1 : 0;
      node = passes ? node.right : node.left;
    }
    return count;
  }

  /** Adds {@code element}, or replaces its equal. */
  IndexedSet<T> with(T element) {
    return new IndexedSet<>(order, instance, insert(root, element, priority(element)));
  }

  private Node<T> insert(@Nullable Node<T> node, T element, int priority) {
    if (node == null || priority > node.priority) {
      Split<T> split = split(node, element);
      return new Node<>(element, priority, room(element), split.before(), split.after());
    }
    int side = order.compare(element, node.element);
    if (side == 0) {
      return new Node<>(element, priority, room(element), node.left, node.right);
    }
    return side < 0
        ? node.over(insert(node.left, element, priority), node.right)
        : node.over(node.left, insert(node.right, element, priority));
  }

  /** Removes the equal of {@code element}, if there is one. */
  IndexedSet<T> without(T element) {
    return new IndexedSet<>(order, instance, delete(root, element));
  }

  private @Nullable Node<T> delete(@Nullable Node<T> node, T element) {
    if (node == null) {
      return null;
    }
    int side = order.compare(element, node.element);
    if (side == 0) {
      return join(node.left, node.right);
    }
    return side < 0
        ? node.over(delete(node.left, element), node.right)
        : node.over(node.left, delete(node.right, element));
  }

  private @Nullable Node<T> join(@Nullable Node<T> before, @Nullable Node<T> after) {
    if (before == null || after == null) {
      return before == null ? after : before;
    }
    return before.priority >= after.priority
        ? before.over(before.left, join(before.right, after))
        : after.over(join(before, after.left), after.right);
  }

  private Split<T> split(@Nullable Node<T> node, T at) {
    if (node == null) {
      return new Split<>(null, null, null);
    }
    int side = at == node.element ? 0 : order.compare(at, node.element);
    if (side == 0) {
      return new Split<>(node.left, node.element, node.right);
    }
    Split<T> below = split(side < 0 ? node.left : node.right, at);
    return side < 0
        ? new Split<>(below.before(), below.equal(), node.over(below.after(), node.right))
        : new Split<>(node.over(node.left, below.before()), below.equal(), below.after());
  }

  /**
   * Reports the objects that only this set has, and those that only {@code other} has. A replaced
   * element is in both. Shared subtrees are skipped, so this costs what was changed.
   */
  void compare(IndexedSet<T> other, Consumer<T> onlyHere, Consumer<T> onlyThere) {
    compare(root, other.root, onlyHere, onlyThere);
  }

  private void compare(
      @Nullable Node<T> here,
      @Nullable Node<T> there,
      Consumer<T> onlyHere,
      Consumer<T> onlyThere) {
    if (here == there) {
      return;
    } else if (here == null) {
      new InOrder<>(there).forEachRemaining(onlyThere);
      return;
    }
    Split<T> split = split(there, here.element);
    T equal = split.equal();
    if (equal != here.element) {
      onlyHere.accept(here.element);
      if (equal != null) {
        onlyThere.accept(equal);
      }
    }
    compare(here.left, split.before(), onlyHere, onlyThere);
    compare(here.right, split.after(), onlyHere, onlyThere);
  }

  @Override
  public Iterator<T> iterator() {
    return new InOrder<>(root);
  }

  private static final class InOrder<T> implements Iterator<T> {
    private final Deque<Node<T>> path = new ArrayDeque<>();

    InOrder(@Nullable Node<T> root) {
      descend(root);
    }

    private void descend(@Nullable Node<T> from) {
      for (Node<T> node = from; node != null; node = node.left) {
        path.push(node);
      }
    }

    @Override
    public boolean hasNext() {
      return !path.isEmpty();
    }

    @Override
    public T next() {
      Node<T> node = path.pop();
      descend(node.right);
      return node.element;
    }
  }
}
