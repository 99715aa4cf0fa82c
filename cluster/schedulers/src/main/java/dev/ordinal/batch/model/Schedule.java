package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a job that runs again and again. The transaction that submits a run also moves {@code next}
 * on, so each time runs once.
 *
 * @param next the first time that has no outcome yet
 */
public record Schedule(String name, Timing timing, JobRequest job, Moment next, Log log) {
  public static final Shelf<Schedule> SHELF = new Shelf<>("schedules", Schedule.class);

  /** The name of a run has the time too. */
  private static final int NAME_LENGTH_MAX = 80;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  public Schedule {
    if (JobRequest.checkedName(name).length() > NAME_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a schedule's name has at most %d characters, not %d"
              .formatted(NAME_LENGTH_MAX, name.length()));
    }
  }

  /** Says which of the times run that could not be run when they came. */
  public enum Missed {
    LATEST,
    ALL,
    SKIP
  }

  /** Says what happens at a time if the last run goes on. */
  public enum Overlap {
    SKIP,
    WAIT,
    ALLOW,
    REPLACE
  }

  /** Says when it runs. */
  public record Timing(String cron, String timeZone, Missed missed, Overlap overlap) {
    public Timing {
      if (missed == Missed.ALL && overlap == Overlap.REPLACE) {
        throw new IllegalArgumentException(
            "all missed times cannot run if each replaces the one before; change one setting");
      }
    }

    public CronTimes times() {
      return new CronTimes(cron, timeZone);
    }
  }

  /** Says what has become of one time. */
  public record Outcome(Moment time, String text) {}

  /**
   * Counts the times that have an outcome.
   *
   * @param latest the last outcomes, the oldest first
   */
  public record Log(long runs, long skips, @Nullable String lastJob, List<Outcome> latest) {
    public static final Log EMPTY = new Log(0, 0, null, List.of());

    private static final int OUTCOMES_MAX = 10;

    private List<Outcome> with(Outcome outcome) {
      return Stream.concat(
              latest.stream().skip(latest.size() < OUTCOMES_MAX ? 0 : 1), Stream.of(outcome))
          .toList();
    }
  }

  /**
   * Returns the schedule with new settings. A time that is due stays so, unless the times change.
   */
  public Schedule changed(Timing other, JobRequest request, Moment now) {
    long from =
        log.latest.stream().mapToLong(each -> each.time.millis()).reduce(now.millis(), Math::max);
    Schedule kept = new Schedule(name, other, request, next, log);
    if (other.cron.equals(timing.cron) && other.timeZone.equals(timing.timeZone)) {
      return kept;
    }
    Moment first = other.times().after(new Moment(from));
    return next.millis() <= from
        ? kept.skipped("the times were changed", first)
        : new Schedule(name, other, request, first, log);
  }

  /** Returns the name of the job for the next time. */
  public String nextJob() {
    return name + "-" + TIME.format(Instant.ofEpochMilli(next.millis()));
  }

  /** Returns the schedule after its next time has run. */
  public Schedule ran(Moment following) {
    return new Schedule(
        name,
        timing,
        job,
        following,
        new Log(
            log.runs + 1,
            log.skips,
            nextJob(),
            log.with(new Outcome(next, "submitted " + nextJob()))));
  }

  /** Returns the schedule after its next time was skipped. */
  public Schedule skipped(String why, Moment following) {
    return new Schedule(
        name,
        timing,
        job,
        following,
        new Log(
            log.runs, log.skips + 1, log.lastJob, log.with(new Outcome(next, "skipped: " + why))));
  }
}
