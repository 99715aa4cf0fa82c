package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.CronTimes;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of the due times of a schedule.
 *
 * @param schedule without the times that are skipped
 * @param runs whether its next time runs now
 */
public record ScheduleStep(Schedule schedule, boolean runs) {
  /** A time that is late by less is not missed. A failover takes less. */
  private static final Duration GRACE = Duration.ofMinutes(5);

  private static final int SKIPS_MAX = 1_000;

  /** {@code busySince} is the submission of the last run, or null if that has ended. */
  public static ScheduleStep of(Schedule before, @Nullable Moment busySince, Moment now) {
    Schedule.Timing timing = before.timing();
    if (busySince != null && waits(before, busySince, now)) {
      return new ScheduleStep(before, false);
    }
    CronTimes times = timing.times();
    Schedule schedule = before;
    for (int skips = 0; skips < SKIPS_MAX && schedule.next().millis() <= now.millis(); skips++) {
      Moment following = times.after(schedule.next());
      boolean isOvertaken = following.millis() <= now.millis();
      boolean isDropped =
          switch (timing.missed()) {
            case ALL -> false;
            case LATEST -> isOvertaken;
            case SKIP -> isOvertaken || isLate(schedule, now);
          };
      if (isDropped) {
        schedule = schedule.skipped("it was missed", following);
      } else if (busySince != null && timing.overlap() == Schedule.Overlap.SKIP) {
        schedule = schedule.skipped(before.log().lastJob() + " had not ended", following);
      } else {
        return new ScheduleStep(schedule, true);
      }
    }
    return new ScheduleStep(schedule, false);
  }

  /** Missed times that must all run take turns, or the first would make the others skip. */
  private static boolean waits(Schedule schedule, Moment busySince, Moment now) {
    return switch (schedule.timing().overlap()) {
      case WAIT -> true;
      case ALLOW, REPLACE -> false;
      case SKIP ->
          schedule.timing().missed() == Schedule.Missed.ALL
              && (schedule.next().millis() <= busySince.millis() || isLate(schedule, now));
    };
  }

  private static boolean isLate(Schedule schedule, Moment now) {
    return now.millis() - schedule.next().millis() > GRACE.toMillis();
  }
}
