package dev.ordinal.manager.catalog;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * Counts how often in a row the tasks of one definition, group and share have failed. Tasks may be
 * added in any order. It is immutable.
 */
final class FailureStreaks {

  static final FailureStreaks NONE = new FailureStreaks(TreePMap.empty());

  /** Work keeps failing once it has failed this many times, one after the other. */
  private static final int ROUNDS_MIN = 3;

  private static final int ROUNDS_MAX = 8;

  /** It counts as failing for this long. Each further failure doubles the time. */
  private static final Duration REMEMBERED_MIN = Duration.ofHours(2);

  private static final Duration REMEMBERED_MAX = Duration.ofDays(1);

  private final TreePMap<String, Streak> streaks;

  /** A round is a failed task. Others that ran at the same time do not count. */
  private record Round(String task, long fromMillis, long untilMillis) {}

  /** Holds the newest rounds, the newest first, and the end of the last success. */
  private record Streak(List<Round> rounds, long successMillis) {
    static final Streak EMPTY = new Streak(List.of(), 0);

    static Streak of(Stream<Round> rounds, long successMillis) {
      return new Streak(
          rounds
              .sorted(Comparator.comparingLong(Round::untilMillis).reversed())
              .limit(ROUNDS_MAX)
              .toList(),
          successMillis);
    }
  }

  private FailureStreaks(TreePMap<String, Streak> streaks) {
    this.streaks = streaks;
  }

  boolean keepsFailing(String definition, String group, String share, Moment now) {
    Streak streak = streaks.getOrDefault(key(definition, group, share), Streak.EMPTY);
    int rounds =
        (int)
            streak.rounds.stream().filter(each -> each.untilMillis > streak.successMillis).count();
    return rounds >= ROUNDS_MIN
        && now.millis() - streak.rounds.getFirst().untilMillis
            < Backoff.ceiling(REMEMBERED_MIN, REMEMBERED_MAX, rounds - ROUNDS_MIN + 1).toMillis();
  }

  boolean has(String definition, String group) {
    return !streaks.isEmpty() && !keys(definition, group).isEmpty();
  }

  FailureStreaks withFailure(Task task) {
    Streak before = streaks.getOrDefault(key(task), Streak.EMPTY);
    Round round = new Round(task.id(), task.createdAt().millis(), task.stoppedMillis());
    return before.rounds.stream()
            .anyMatch(
                each -> each.fromMillis < round.untilMillis && round.fromMillis < each.untilMillis)
        ? this
        : with(
            key(task),
            Streak.of(
                Stream.concat(before.rounds.stream(), Stream.of(round)), before.successMillis));
  }

  FailureStreaks withSuccess(Task task) {
    Streak before = streaks.getOrDefault(key(task), Streak.EMPTY);
    return with(
        key(task), new Streak(before.rounds, Math.max(before.successMillis, task.stoppedMillis())));
  }

  /** Forgets a task whose row is gone. */
  FailureStreaks without(String task, String definition, String group) {
    FailureStreaks rest = this;
    for (String key : keys(definition, group)) {
      Streak before = streaks.getOrDefault(key, Streak.EMPTY);
      rest =
          rest.with(
              key,
              Streak.of(
                  before.rounds.stream().filter(each -> !each.task.equals(task)),
                  before.successMillis));
    }
    return rest;
  }

  private FailureStreaks with(String key, Streak streak) {
    return new FailureStreaks(
        streak.rounds.isEmpty() ? streaks.minus(key) : streaks.plus(key, streak));
  }

  private List<String> keys(String definition, String group) {
    String prefix = key(definition, group, "");
    return streaks.tailMap(prefix, true).keySet().stream()
        .takeWhile(key -> key.startsWith(prefix))
        .toList();
  }

  private static String key(Task task) {
    return key(task.taskDefinitionArn(), task.group(), task.entitlement().share());
  }

  private static String key(String definition, String group, String share) {
    return definition + " " + group + " " + share;
  }
}
