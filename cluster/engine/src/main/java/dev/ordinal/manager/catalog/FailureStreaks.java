package dev.ordinal.manager.catalog;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import org.pcollections.TreePMap;

/** Counts how often in a row the tasks of a group and definition have failed. It is immutable. */
final class FailureStreaks {

  static final FailureStreaks NONE = new FailureStreaks(TreePMap.empty());

  /** Work keeps failing once it has failed so many times, one after the other. */
  private static final int ROUNDS_MIN = 3;

  /** It counts as failing for this long. Each further failure doubles the time. */
  private static final Duration REMEMBERED_MIN = Duration.ofHours(2);

  private static final Duration REMEMBERED_MAX = Duration.ofDays(1);

  private final TreePMap<String, Streak> streaks;

  /** Tasks that ran at the same time make one round. The streak ends with the row of its task. */
  private record Streak(int rounds, String task, long endMillis) {}

  private FailureStreaks(TreePMap<String, Streak> streaks) {
    this.streaks = streaks;
  }

  boolean keepsFailing(String group, String definition, Moment now) {
    Streak streak = streaks.get(key(group, definition));
    return streak != null
        && streak.rounds >= ROUNDS_MIN
        && now.millis() - streak.endMillis
            < Backoff.ceiling(REMEMBERED_MIN, REMEMBERED_MAX, streak.rounds - ROUNDS_MIN + 1)
                .toMillis();
  }

  boolean has(String group, String definition) {
    return !streaks.isEmpty() && streaks.containsKey(key(group, definition));
  }

  FailureStreaks withFailure(Task task) {
    String key = key(task.group(), task.taskDefinitionArn());
    Streak before = streaks.getOrDefault(key, new Streak(0, "", 0));
    return task.createdAt().millis() < before.endMillis
        ? this
        : new FailureStreaks(
            streaks.plus(key, new Streak(before.rounds + 1, task.id(), task.stoppedMillis())));
  }

  FailureStreaks withSuccess(Task task) {
    return new FailureStreaks(streaks.minus(key(task.group(), task.taskDefinitionArn())));
  }

  FailureStreaks without(String task, String group, String definition) {
    String key = key(group, definition);
    Streak streak = streaks.get(key);
    return streak != null && streak.task.equals(task)
        ? new FailureStreaks(streaks.minus(key))
        : this;
  }

  private static String key(String group, String definition) {
    return definition + " " + group;
  }
}
