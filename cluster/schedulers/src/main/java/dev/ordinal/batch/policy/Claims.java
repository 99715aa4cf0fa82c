package dev.ordinal.batch.policy;

import dev.ordinal.proto.scheduler.v1.Job;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the capacity that a job has won from other schedulers. */
final class Claims {
  private static final Comparator<Terms> BY_RANK =
      Comparator.comparingInt(Terms::precedence).thenComparingInt(Terms::priority);

  private Claims() {}

  /** The share and the rank by which a job competes. */
  record Terms(String share, int precedence, int priority) {
    static Terms of(Job job) {
      return new Terms(job.getShare(), job.getPrecedence(), job.getPriority());
    }

    boolean covers(Terms other) {
      return share.equals(other.share) && BY_RANK.compare(this, other) >= 0;
    }
  }

  /** Returns the job that has reserved each instance: the highest rank, and then the first. */
  static Map<String, Job> holders(Collection<Job> order) {
    Map<String, Job> found = new HashMap<>();
    order.stream()
        .filter(job -> job.getReservedInstancesCount() > 0)
        .sorted(Comparator.comparing(Terms::of, BY_RANK.reversed()))
        .forEach(job -> job.getReservedInstancesList().forEach(id -> found.putIfAbsent(id, job)));
    return found;
  }

  /**
   * Returns the claimed jobs that must stay, because an earlier one on lesser terms could not win
   * that capacity. That job could lose the capacity to the other scheduler, and the three would
   * stop each other for ever.
   */
  static List<Job> defended(Collection<Job> order) {
    Map<Terms, Double> oldest = new HashMap<>();
    List<Job> defended = new ArrayList<>();
    for (Job job : order) {
      if (!SchedulerState.isPlaced(job)) {
        oldest.merge(Terms.of(job), job.getSubmittedAt(), Math::min);
      } else if (job.getClaimed()
          && (!job.hasRunningSince()
              || oldest.entrySet().stream()
                  .anyMatch(each ->
                      each.getValue() <= job.getRunningSince()
                          && !each.getKey().covers(Terms.of(job))))) {
        defended.add(job);
      }
    }
    return defended;
  }
}
