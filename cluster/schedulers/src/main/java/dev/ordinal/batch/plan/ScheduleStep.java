package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.CronTimes;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides what becomes of the due times of a schedule.
 *
 * @param schedule without the times that are skipped
 */
public record ScheduleStep(Schedule schedule, Action action) {
  /** The delay after which a time is missed. A failover takes less. */
  private static final Duration GRACE = Duration.ofMinutes(5);

  private static final int SKIPS_MAX = 1_000;

  /** What the next time needs now. */
  public enum Action {
    NONE,
    SUBMIT,
    /** An earlier run must be cancelled. The time stays due until that run has ended. */
    CANCEL
  }

  /** Returns the step of a schedule that has these runs, ended or not. */
  public static ScheduleStep of(Schedule before, List<Job> runs, Moment now) {
    Schedule.Timing timing = before.timing();
    List<Job> busy = runs.stream().filter(run -> !run.isOver()).toList();
    if (!busy.isEmpty() && waits(before, busy, now)) {
      return new ScheduleStep(
          timing.overlap() == Schedule.Overlap.REPLACE
              ? skipOvertaken(before, busy.getFirst(), now)
              : before,
          Action.NONE);
    }
    CronTimes times = before.times();
    Schedule schedule = before;
    for (int skips = 0; skips < SKIPS_MAX && schedule.next().millis() <= now.millis(); skips++) {
      Moment following = times.after(schedule.next());
      Optional<String> skip =
          isMissed(schedule, following, now)
              ? Optional.of("it was missed")
              : overlapping(schedule, runs).map(run -> run.name() + " had not ended");
      if (skip.isEmpty()) {
        return new ScheduleStep(
            schedule,
            timing.overlap() == Schedule.Overlap.REPLACE && !busy.isEmpty()
                ? Action.CANCEL
                : Action.SUBMIT);
      }
      schedule = schedule.skipped(skip.get(), following);
    }
    return new ScheduleStep(schedule, Action.NONE);
  }

  /** Skips the times that pass while a replaced run does not stop, so that users see why. */
  private static Schedule skipOvertaken(Schedule before, Job stopping, Moment now) {
    CronTimes times = before.times();
    Schedule schedule = before;
    for (int skips = 0; skips < SKIPS_MAX; skips++) {
      Moment following = times.after(schedule.next());
      if (following.millis() > now.millis()) {
        break;
      }
      schedule = schedule.skipped(stopping.name() + " had not stopped", following);
    }
    return schedule;
  }

  private static boolean isMissed(Schedule schedule, Moment following, Moment now) {
    boolean isOvertaken = following.millis() <= now.millis();
    return switch (schedule.timing().missed()) {
      case ALL -> false;
      case LATEST -> isOvertaken;
      case SKIP -> isOvertaken || isLate(schedule, now);
    };
  }

  /** Returns a run for which the next time is skipped: it goes on, or it did at that time. */
  private static Optional<Job> overlapping(Schedule schedule, List<Job> runs) {
    Schedule.Timing timing = schedule.timing();
    long time = schedule.next().millis();
    return runs.stream()
        .filter(_ -> timing.overlap() == Schedule.Overlap.SKIP)
        .filter(run ->
            run.outcome()
                .map(end ->
                    timing.missed() != Schedule.Missed.ALL
                        && run.queuedAt().millis() < time
                        && time < end.at().millis())
                .orElse(true))
        .findFirst();
  }

  /** Returns whether the next time waits for runs that have not ended. */
  private static boolean waits(Schedule schedule, List<Job> busy, Moment now) {
    return switch (schedule.timing().overlap()) {
      case WAIT -> true;
      case ALLOW -> false;
      case REPLACE -> busy.stream().noneMatch(Job::isOpen);
      // Missed times that must all run take turns, or the first would make the others skip.
      case SKIP ->
          schedule.timing().missed() == Schedule.Missed.ALL
              && (isLate(schedule, now)
                  || busy.stream()
                      .anyMatch(run -> schedule.next().millis() <= run.submittedAt().millis()));
    };
  }

  private static boolean isLate(Schedule schedule, Moment now) {
    return now.millis() - schedule.next().millis() > GRACE.toMillis();
  }
}
