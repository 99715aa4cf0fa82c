package dev.ordinal.demo.pool;

import com.google.common.collect.Comparators;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Ranks the nodes that fit a task by a policy. For one thread at a time. */
final class NodeRanking {
  private static final int SAMPLE = 8;
  private static final Comparator<Scored> FULLEST_FIRST =
      Comparator.comparingLong(Scored::left).thenComparingInt(Scored::node);

  private final NodePool cluster;
  private final DemoPolicy policy;
  private final SplittableRandom random;

  /** All nodes, in the order that the last draw has left. */
  private final int[] shuffled;

  private record Scored(int node, long left) {}

  NodeRanking(NodePool cluster, DemoPolicy policy, long seed) {
    this.cluster = cluster;
    this.policy = policy;
    this.random = new SplittableRandom(seed);
    this.shuffled = IntStream.range(0, cluster.size()).toArray();
  }

  /** Up to {@code count} placements, the best first. Empty only if the task fits nowhere. */
  List<Placement> best(PendingTask task, FreeCapacity[] free, int count) {
    ResourceRequest request = task.request();
    List<Integer> nodes =
        switch (policy) {
          case FIRST_FIT -> first(request, free, count);
          case BEST_FIT -> fullest(first(request, free, free.length), request, free, count);
          case FULLEST_OF_8 -> fullest(drawn(request, free, SAMPLE), request, free, count);
          case RANDOM -> drawn(request, free, count);
          case LEAST_FRAGMENTED ->
              throw new IllegalArgumentException("least-fragmented needs the cluster manager");
        };
    return nodes.stream().map(node -> free[node].placement(task)).toList();
  }

  private static List<Integer> first(ResourceRequest request, FreeCapacity[] free, int count) {
    List<Integer> fitting = new ArrayList<>();
    for (int node = 0; node < free.length && fitting.size() < count; node++) {
      if (free[node].fits(request)) {
        fitting.add(node);
      }
    }
    return fitting;
  }

  /** Shuffles only as many nodes as it has to examine. */
  private List<Integer> drawn(ResourceRequest request, FreeCapacity[] free, int count) {
    List<Integer> fitting = new ArrayList<>();
    for (int next = 0; next < shuffled.length && fitting.size() < count; next++) {
      int at = random.nextInt(next, shuffled.length);
      int node = shuffled[at];
      shuffled[at] = shuffled[next];
      shuffled[next] = node;
      if (free[node].fits(request)) {
        fitting.add(node);
      }
    }
    return fitting;
  }

  private List<Integer> fullest(
      List<Integer> nodes, ResourceRequest request, FreeCapacity[] free, int count) {
    List<Scored> fullest =
        nodes.stream()
            .map(node -> new Scored(node, free[node].leftAfter(request, cluster)))
            .collect(Comparators.least(count, FULLEST_FIRST));
    return fullest.stream().map(Scored::node).toList();
  }
}
