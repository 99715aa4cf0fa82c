package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * Holds a job that runs again and again. The transaction that submits a run also moves {@code next}
 * on, so each time runs once.
 *
 * @param next the first time that has no outcome yet
 * @param vixie whether its expression is read as Vixie cron does; false for one of release 0.5.0
 */
@RecordBuilder
public record Schedule(
    String name,
    Timing timing,
    @JsonDeserialize(converter = StoredRequest.Reading.class) JobRequest job,
    Moment next,
    Log log,
    boolean vixie)
    implements ScheduleBuilder.With {
  public static final Shelf<Schedule> SHELF = new Shelf<>("schedules", Schedule.class);

  /** The most that the clocks of two right machines differ by. */
  private static final Duration SKEW_MAX = Duration.ofMinutes(1);

  /** The longest name, which leaves space for the time in the name of a run. */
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

  /** Says what happens at a time if an earlier run has not ended. */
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
  }

  /** Says what has become of one time. */
  public record Outcome(Moment time, String text) {}

  /**
   * Counts the times that have an outcome.
   *
   * @param lastSubmittedAt tells the last run from other jobs of its name; null in release 0.5.0
   * @param latest the last outcomes, the oldest first
   */
  public record Log(
      long runs,
      long skips,
      @Nullable String lastJob,
      @Nullable Moment lastSubmittedAt,
      List<Outcome> latest) {
    public static final Log EMPTY = new Log(0, 0, null, null, List.of());

    private static final int OUTCOMES_MAX = 10;

    private List<Outcome> with(Outcome outcome) {
      return Stream.concat(
              latest.stream().skip(latest.size() < OUTCOMES_MAX ? 0 : 1), Stream.of(outcome))
          .toList();
    }
  }

  public static Schedule created(String name, Timing timing, JobRequest job, Moment now) {
    return new Schedule(
        name, timing, job, new CronTimes(timing.cron, timing.timeZone).after(now), Log.EMPTY, true);
  }

  public CronTimes times() {
    return new CronTimes(timing.cron, timing.timeZone, vixie);
  }

  /**
   * Returns the schedule with new settings. A time that is due stays so, unless the times change.
   */
  public Schedule changed(Timing other, JobRequest request, Moment now) {
    Schedule kept =
        with().timing(other).job(request).vixie(vixie || !other.cron.equals(timing.cron)).build();
    if (other.cron.equals(timing.cron) && other.timeZone.equals(timing.timeZone)) {
      return kept;
    }
    Moment from = settledThrough(now);
    Moment first = kept.times().after(from);
    return next.millis() <= from.millis()
        ? kept.skipped("the times were changed", first)
        : kept.withNext(first);
  }

  /** Returns the schedule with its true next time, if a clock that was ahead has moved it on. */
  public Schedule rewound(Moment now) {
    boolean isAhead =
        times().after(new Moment(now.millis() + SKEW_MAX.toMillis())).millis() < next.millis();
    return isAhead ? withNext(times().after(settledThrough(now))) : this;
  }

  /** Returns {@code now}, or a slightly later time that has an outcome already. */
  private Moment settledThrough(Moment now) {
    return new Moment(
        log.latest.stream()
            .mapToLong(each -> each.time.millis())
            .filter(millis -> millis <= now.millis() + SKEW_MAX.toMillis())
            .reduce(now.millis(), Math::max));
  }

  /**
   * Returns whether a job is one of its runs. A run of release 0.5.0 does not name its schedule.
   */
  public boolean hasRun(Job run) {
    boolean isLast =
        run.name().equals(log.lastJob)
            && (log.lastSubmittedAt == null || log.lastSubmittedAt.equals(run.submittedAt()));
    // Another team may have had a schedule of this name.
    boolean isForeign = job.confinement().isPresent() && !run.request().share().equals(job.share());
    return !isForeign
        && run.request().cluster().equals(job.cluster())
        && (isLast || name.equals(run.schedule()));
  }

  /** Returns the name of the job for the next time. */
  public String nextJob() {
    return name + "-" + TIME.format(Instant.ofEpochMilli(next.millis()));
  }

  /** Returns the schedule after the job of its next time was submitted. */
  public Schedule ran(Moment now) {
    List<Outcome> latest = log.with(new Outcome(next, "submitted " + nextJob()));
    return with()
        .next(times().after(next))
        .log(new Log(log.runs + 1, log.skips, nextJob(), now, latest))
        .build();
  }

  /** Returns the schedule after its next time was skipped. */
  public Schedule skipped(String why, Moment following) {
    List<Outcome> latest = log.with(new Outcome(next, "skipped: " + why));
    return with()
        .next(following)
        .log(new Log(log.runs, log.skips + 1, log.lastJob, log.lastSubmittedAt, latest))
        .build();
  }
}
