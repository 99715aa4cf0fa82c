package dev.ordinal.batch.plan;

import com.google.common.collect.Iterables;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lanes in the order of their first jobs. It is a treap whose nodes know the smallest need below
 * them, so a search skips all lanes that are too large. A lane's first job must not change while
 * the lane is in here.
 */
final class LaneTree {
  private final RandomGenerator ranks = new SplittableRandom(0);
  private @Nullable Node root;

  private static final class Node {
    final Lane lane;
    final Candidate head;
    final int rank;
    @Nullable Node left;
    @Nullable Node right;
    long cpuMin;
    long memoryMin;
    long gpuMilliMin;
    boolean hasTimeLimit;

    Node(Lane lane, int rank) {
      this.lane = lane;
      this.head = lane.head();
      this.rank = rank;
    }

    Node link(@Nullable Node before, @Nullable Node after) {
      left = before;
      right = after;
      cpuMin = head.need().cpu();
      memoryMin = head.need().memory();
      gpuMilliMin = head.need().gpu().totalMilli();
      hasTimeLimit = head.hasTimeLimit();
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
    root = insert(root, new Node(lane, ranks.nextInt()).link(null, null));
  }

  private static Node insert(@Nullable Node node, Node added) {
    if (node == null) {
      return added;
    } else if (Candidate.ORDER.compare(added.head, node.head) < 0) {
      Node left = insert(node.left, added);
      return left.rank > node.rank
          ? left.link(left.left, node.link(left.right, node.right))
          : node.link(left, node.right);
    }
    Node right = insert(node.right, added);
    return right.rank > node.rank
        ? right.link(node.link(node.left, right.left), right.right)
        : node.link(node.left, right);
  }

  void remove(Lane lane) {
    root = delete(Objects.requireNonNull(root), lane.head());
  }

  private static @Nullable Node delete(Node node, Candidate head) {
    int order = Candidate.ORDER.compare(head, node.head);
    if (order == 0) {
      return join(node.left, node.right);
    }
    return order < 0
        ? node.link(delete(Objects.requireNonNull(node.left), head), node.right)
        : node.link(node.left, delete(Objects.requireNonNull(node.right), head));
  }

  private static @Nullable Node join(@Nullable Node left, @Nullable Node right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return left.rank > right.rank
        ? left.link(left.left, join(left.right, right))
        : right.link(join(left, right.left), right.right);
  }

  /** The first lane that begins behind {@code after}; for null, the first of all. */
  @Nullable Lane next(@Nullable Candidate after) {
    return find(root, after, _ -> true, _ -> true);
  }

  /** The same among the lanes of which a task fits on one of these instances. */
  @Nullable Lane nextFitting(@Nullable Candidate after, Collection<Instance> instances) {
    return nextFitting(after, instances, List.of());
  }

  /** The same, but a task with a time limit may also fit on one of the {@code lent} instances. */
  @Nullable Lane nextFitting(
      @Nullable Candidate after, Collection<Instance> instances, Collection<Instance> lent) {
    return find(
        root,
        after,
        node ->
            Iterables.any(instances, node::mayFit)
                || (node.hasTimeLimit && Iterables.any(lent, node::mayFit)),
        node ->
            Iterables.any(instances, node.head.shape()::fits)
                || (node.head.hasTimeLimit() && Iterables.any(lent, node.head.shape()::fits)));
  }

  private static @Nullable Lane find(
      @Nullable Node node,
      @Nullable Candidate after,
      Predicate<Node> subtree,
      Predicate<Node> wanted) {
    if (node == null || !subtree.test(node)) {
      return null;
    } else if (after == null || Candidate.ORDER.compare(node.head, after) > 0) {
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
