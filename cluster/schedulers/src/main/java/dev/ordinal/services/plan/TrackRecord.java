package dev.ordinal.services.plan;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.List;

/**
 * The successes and failures of a deployment's tasks, as far as they are remembered. After a
 * failure the next start waits: a second, doubling with each round. A task that proves healthy ends
 * that.
 *
 * @param failures the number of failures since the last task that proved healthy
 * @param lastFailureMillis the time of the last one; 0: none
 * @param isProven whether any task has proved healthy
 * @param longestMillis the longest time that a task has run
 */
public record TrackRecord(
    int failures, long lastFailureMillis, boolean isProven, long longestMillis) {
  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

  /** A quarter of an hour, as in ECS. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(15);

  /** Returns the record of the {@code tasks} that belong to {@code deployment}. */
  public static TrackRecord of(String deployment, List<Task> tasks, Health health) {
    List<Task> own = tasks.stream().filter(task -> deployment.equals(task.startedBy())).toList();
    long proven =
        own.stream()
            .filter(health::hasProvedItself)
            .mapToLong(task -> task.createdAt().millis())
            .max()
            .orElse(Long.MIN_VALUE);
    List<Task> failed =
        own.stream()
            .filter(task -> task.createdAt().millis() > proven && health.hasFailed(task))
            .toList();
    return new TrackRecord(
        failed.size(),
        failed.stream().mapToLong(Task::stoppedMillis).max().orElse(0),
        proven != Long.MIN_VALUE,
        own.stream().mapToLong(health::ranMillis).max().orElse(0));
  }

  /** Whether its tasks seem to run. */
  boolean hasBegun() {
    return longestMillis >= Health.BEGUN_MILLIS || (longestMillis > 0 && failures == 0);
  }

  /**
   * How long the next start must wait; 0: not at all.
   *
   * @param together how many tasks are started in one round
   */
  public long pauseMillis(int together, Moment now) {
    if (failures == 0) {
      return 0;
    }
    int rounds = Math.ceilDiv(failures, Math.max(1, together));
    long pause = Backoff.ceiling(PAUSE_MIN, PAUSE_MAX, rounds).toMillis();
    return Math.max(0, lastFailureMillis + pause - now.millis());
  }
}
