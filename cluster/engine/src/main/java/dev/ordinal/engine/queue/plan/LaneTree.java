package dev.ordinal.engine.queue.plan;

import com.google.common.collect.Iterables;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lanes in the order of their first work. It is a treap whose nodes know the smallest need below
 * them, so a search skips all lanes that are too large. A lane's first work must not change while
 * the lane is in here.
 */
final class LaneTree {
  private final RandomGenerator priorities = new SplittableRandom(0);
  private @Nullable Node root;

  private static final class Node {
    final Lane lane;
    final WaitingWork first;
    final int priority;
    @Nullable Node left;
    @Nullable Node right;
    long cpuMin;
    long memoryMin;
    long gpuMilliMin;
    boolean hasTimeLimit;

    /** The least that one start takes, of each resource. */
    Resources amountMin = Resources.NONE;

    Node(Lane lane, int priority) {
      this.lane = lane;
      this.first = lane.first();
      this.priority = priority;
    }

    Node link(@Nullable Node before, @Nullable Node after) {
      left = before;
      right = after;
      cpuMin = first.shape().need().cpu();
      memoryMin = first.shape().need().memory();
      gpuMilliMin = first.shape().need().gpu().totalMilli();
      hasTimeLimit = first.shape().hasTimeLimit();
      amountMin = first.shape().amount();
      include(before);
      include(after);
      return this;
    }

    private void include(@Nullable Node child) {
      if (child != null) {
        cpuMin = Math.min(cpuMin, child.cpuMin);
        memoryMin = Math.min(memoryMin, child.memoryMin);
        gpuMilliMin = Math.min(gpuMilliMin, child.gpuMilliMin);
        hasTimeLimit |= child.hasTimeLimit;
        amountMin = amountMin.min(child.amountMin);
      }
    }

    boolean mayFit(Instance instance) {
      Free free = instance.free();
      return cpuMin <= free.cpu()
          && memoryMin <= free.memory()
          && (gpuMilliMin == 0 || gpuMilliMin <= free.gpuMilli());
    }
  }

  void add(Lane lane) {
    root = insert(root, new Node(lane, priorities.nextInt()).link(null, null));
  }

  private static Node insert(@Nullable Node node, Node added) {
    if (node == null) {
      return added;
    } else if (QueueOrder.IN_SHARE.compare(added.first, node.first) < 0) {
      Node left = insert(node.left, added);
      return left.priority > node.priority
          ? left.link(left.left, node.link(left.right, node.right))
          : node.link(left, node.right);
    }
    Node right = insert(node.right, added);
    return right.priority > node.priority
        ? right.link(node.link(node.left, right.left), right.right)
        : node.link(node.left, right);
  }

  void remove(Lane lane) {
    root = delete(Objects.requireNonNull(root), lane.first());
  }

  private static @Nullable Node delete(Node node, WaitingWork first) {
    int order = QueueOrder.IN_SHARE.compare(first, node.first);
    if (order == 0) {
      return join(node.left, node.right);
    }
    return order < 0
        ? node.link(delete(Objects.requireNonNull(node.left), first), node.right)
        : node.link(node.left, delete(Objects.requireNonNull(node.right), first));
  }

  private static @Nullable Node join(@Nullable Node left, @Nullable Node right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return left.priority > right.priority
        ? left.link(left.left, join(left.right, right))
        : right.link(join(left, right.left), right.right);
  }

  /** The first lane that begins behind {@code after}; for null, the first of all. */
  @Nullable Lane next(@Nullable WaitingWork after) {
    return find(root, after, _ -> true, _ -> true);
  }

  /** The same among the lanes of which a task fits on one of these instances. */
  @Nullable Lane nextFitting(@Nullable WaitingWork after, Collection<Instance> instances) {
    return nextFitting(after, instances, List.of());
  }

  /** The same, but a task with a time limit may also fit on one of the {@code lent} instances. */
  @Nullable Lane nextFitting(
      @Nullable WaitingWork after, Collection<Instance> instances, Collection<Instance> lent) {
    return find(
        root,
        after,
        node ->
            Iterables.any(instances, node::mayFit)
                || (node.hasTimeLimit && Iterables.any(lent, node::mayFit)),
        node ->
            Iterables.any(instances, node.first.shape()::fits)
                || (node.first.shape().hasTimeLimit()
                    && Iterables.any(lent, node.first.shape()::fits)));
  }

  /**
   * Returns the first lanes, and each later one that takes less of a resource than all before it.
   */
  List<Lane> firstAndSmallest(int count) {
    List<Lane> found = new ArrayList<>();
    Resources least = Resources.UNLIMITED;
    Lane lane = next(null);
    while (lane != null && found.size() < QueueHead.SHAPES_MAX) {
      found.add(lane);
      least = least.min(lane.first().shape().amount());
      lane = found.size() < count ? next(lane.first()) : nextSmaller(lane.first(), least);
    }
    return found;
  }

  private @Nullable Lane nextSmaller(WaitingWork after, Resources least) {
    return find(
        root,
        after,
        node -> !least.fitsIn(node.amountMin),
        node -> !least.fitsIn(node.first.shape().amount()));
  }

  private static @Nullable Lane find(
      @Nullable Node node,
      @Nullable WaitingWork after,
      Predicate<Node> subtree,
      Predicate<Node> wanted) {
    if (node == null || !subtree.test(node)) {
      return null;
    } else if (after == null || QueueOrder.IN_SHARE.compare(node.first, after) > 0) {
      Lane earlier = find(node.left, after, subtree, wanted);
      if (earlier != null) {
        return earlier;
      } else if (wanted.test(node)) {
        return node.lane;
      }
    }
    return find(node.right, after, subtree, wanted);
  }
}
