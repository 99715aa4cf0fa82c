package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the instances where the tasks of a deployment keep failing. A revision that fails
 * everywhere says nothing about instances, so each is compared with the best one that has room.
 */
final class FailingInstances {
  /** Longer than the longest pause between two starts. */
  private static final long REMEMBERED_MILLIS = 1_800_000;

  /** One failure can be chance, and three can trip the circuit breaker. */
  private static final long FAILURES_MIN = 2;

  private FailingInstances() {}

  /**
   * Returns their IDs.
   *
   * @param tasks of the service, including stopped ones
   * @param places the instances where the next task fits
   */
  static SortedSet<String> of(
      String deployment, List<Task> tasks, Stream<Instance> places, Health health) {
    NavigableMap<String, Long> failures = new TreeMap<>();
    tasks.stream()
        .filter(task -> deployment.equals(task.startedBy()))
        .filter(task -> health.hasFailedWithin(task, ServicePlanner.LATELY_MILLIS))
        .filter(task -> health.now().millis() - task.stoppedMillis() < REMEMBERED_MILLIS)
        .forEach(
            task -> failures.merge(task.instanceId(), hasHung(task) ? FAILURES_MIN : 1, Long::sum));
    if (failures.values().stream().allMatch(count -> count < FAILURES_MIN)) {
      return new TreeSet<>();
    }
    long best = places.mapToLong(each -> failures.getOrDefault(each.id(), 0L)).min().orElse(0);
    failures.values().removeIf(count -> count < 2 * best + FAILURES_MIN);
    return failures.navigableKeySet();
  }

  /** A start that fails only after a long time is too costly to try there again. */
  private static boolean hasHung(Task task) {
    return task.progress().startedAt() == null
        && task.stoppedMillis() - task.createdAt().millis() > Health.STARTUP_MILLIS;
  }
}
