package dev.ordinal.replay;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * A plain EASY backfill on equal nodes. Jobs start in their order. A later one may start if, by the
 * time limits, it does not delay the first that waits.
 */
final class EasyBackfill {

  private final List<Job> queue = new ArrayList<>();
  private final List<Run> running = new ArrayList<>();
  private final List<Run> started = new ArrayList<>();
  private int free;

  /** Its times are seconds. */
  record Job(long arrival, long duration, long limit, int nodes) {}

  /** Holds the figures as a replay defines them. */
  record Result(double allocationPercent, double meanSlowdown) {}

  private record Run(Job job, long start) {
    long end() {
      return start + job.duration;
    }

    long latestEnd() {
      return start + job.limit;
    }

    double slowdown() {
      return Math.max(1, (double) (end() - job.arrival) / Math.max(10, job.duration));
    }
  }

  private EasyBackfill(int nodes) {
    free = nodes;
  }

  /** Plays jobs that are in the order of their arrival. */
  static Result play(List<Job> jobs, int nodes) {
    EasyBackfill easy = new EasyBackfill(nodes);
    Deque<Job> future = new ArrayDeque<>(jobs);
    while (easy.started.size() < jobs.size()) {
      long now =
          easy.running.stream()
              .mapToLong(Run::end)
              .reduce(future.isEmpty() ? Long.MAX_VALUE : future.element().arrival, Math::min);
      while (!future.isEmpty() && future.element().arrival <= now) {
        easy.queue.add(future.remove());
      }
      easy.running.removeIf(each -> each.end() <= now);
      easy.free = nodes - easy.running.stream().mapToInt(each -> each.job.nodes).sum();
      easy.schedule(now);
    }
    long last = jobs.getLast().arrival;
    long used =
        easy.started.stream()
            .mapToLong(
                each -> each.job.nodes * Math.max(0, Math.min(last, each.end()) - each.start))
            .sum();
    return new Result(
        100.0 * used / nodes / (last - jobs.getFirst().arrival),
        easy.started.stream().mapToDouble(Run::slowdown).average().orElseThrow());
  }

  private void schedule(long now) {
    while (!queue.isEmpty() && queue.getFirst().nodes <= free) {
      start(queue.getFirst(), now);
    }
    if (queue.isEmpty()) {
      return;
    }
    running.sort(Comparator.comparingLong(Run::latestEnd));
    long shadow = now;
    int extra = free - queue.getFirst().nodes;
    for (int index = 0; extra < 0; index++) {
      shadow = running.get(index).latestEnd();
      extra += running.get(index).job.nodes;
    }
    for (Job job : List.copyOf(queue)) {
      boolean endsInTime = now + job.limit <= shadow;
      if (job.nodes <= free && (endsInTime || job.nodes <= extra)) {
        extra -= endsInTime ? 0 : job.nodes;
        start(job, now);
      }
    }
  }

  private void start(Job job, long now) {
    queue.remove(job);
    free -= job.nodes;
    running.add(new Run(job, now));
    started.add(running.getLast());
  }
}
