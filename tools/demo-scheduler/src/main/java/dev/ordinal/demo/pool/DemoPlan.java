package dev.ordinal.demo.pool;

import dev.ordinal.client.Pool;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Tally;
import dev.ordinal.demo.scheduler.Scheduler;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One scheduler's copy of the nodes, on which it plans tasks that never end. */
final class DemoPlan {
  private final NodePool cluster;
  private final NodeRanking ranking;
  private final int candidatesMax;

  /** As the store last showed it. */
  private final FreeCapacity[] stored;

  /** No task ends, so a request that fits nowhere will never fit. */
  private final Set<ResourceRequest> tooLarge = new HashSet<>();

  DemoPlan(NodePool cluster, SchedulerSettings settings) {
    this.cluster = cluster;
    this.ranking = new NodeRanking(cluster, settings.policy(), settings.seed());
    this.candidatesMax = settings.shape().alternatives();
    this.stored = new FreeCapacity[cluster.size()];
  }

  void update(Pool pool, int node) {
    stored[node] = FreeCapacity.of(cluster.node(node), pool);
  }

  /** The plan of one batch. It tells {@code tally} which tasks it gives up. */
  Scheduler.Plan<PendingTask, Placement> next(Iterator<PendingTask> tasks, Tally tally) {
    FreeCapacity[] free = stored.clone();
    return new Scheduler.Plan<>() {
      @Override
      public @Nullable PendingTask nextTask() {
        return tasks.hasNext() ? tasks.next() : null;
      }

      @Override
      public List<Placement> candidates(PendingTask task) {
        return tooLarge.contains(task.request())
            ? List.of()
            : ranking.best(task, free, candidatesMax);
      }

      @Override
      public void take(PendingTask task, Placement placement) {
        int node = placement.node().position();
        free[node] = free[node].without(placement);
      }

      // The rest of the batch may not get the capacity that it has planned to take.
      @Override
      public boolean givesUp(PendingTask task) {
        ResourceRequest request = task.request();
        if (!tooLarge.contains(request) && Arrays.stream(stored).anyMatch(n -> n.fits(request))) {
          return false;
        }
        tooLarge.add(request);
        tally.unplaced(task, () -> explanation(request));
        return true;
      }
    };
  }

  private String explanation(ResourceRequest request) {
    return "Nodes that lack CPU: %,d, memory: %,d, GPUs: %,d, the GPU model: %,d."
        .formatted(
            count(request, FreeCapacity.Obstacle.CPU),
            count(request, FreeCapacity.Obstacle.MEMORY),
            count(request, FreeCapacity.Obstacle.GPU),
            count(request, FreeCapacity.Obstacle.MODEL));
  }

  private long count(ResourceRequest request, FreeCapacity.Obstacle obstacle) {
    return Arrays.stream(stored).filter(node -> node.obstacle(request) == obstacle).count();
  }
}
