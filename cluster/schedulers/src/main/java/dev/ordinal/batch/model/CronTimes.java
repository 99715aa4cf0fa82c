package dev.ordinal.batch.model;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.ordinal.manager.model.Moment;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the times of a cron expression in a time zone.
 *
 * <p>A fixed hour happens once a day, also when the clocks change: a time that they skip comes at
 * the change, and one that they repeat comes only the first time. An expression for every hour
 * follows the real time.
 */
public final class CronTimes {
  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  /** The expression has the times of any of these. */
  private final List<Times> times;

  private final ZoneId zone;
  private final boolean hasFixedHours;

  /** Throws {@link IllegalArgumentException} if either is not valid. */
  public CronTimes(String expression, String timeZone) {
    this(expression, timeZone, true);
  }

  /** See {@link Schedule#vixie}. */
  CronTimes(String expression, String timeZone, boolean vixie) {
    try {
      this.times =
          (vixie ? VixieCron.parse(expression).dates() : List.of(new VixieCron.Dates(expression)))
              .stream()
                  .map(each ->
                      new Times(
                          ExecutionTime.forCron(PARSER.parse(each.expression())), each.weekdays()))
                  .toList();
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(
          "'%s' is no cron expression such as '30 2 * * MON-FRI': %s"
              .formatted(expression, malformed.getMessage()),
          malformed);
    }
    try {
      this.zone = ZoneId.of(timeZone);
    } catch (DateTimeException unknown) {
      throw new IllegalArgumentException(
          "there is no time zone '%s'; write one such as Europe/Berlin or UTC".formatted(timeZone),
          unknown);
    }
    this.hasFixedHours = !VixieCron.expanded(expression).matches("\\S+\\s+\\*\\s.*");
  }

  /** Returns the first time after {@code moment}, or throws {@link IllegalArgumentException}. */
  public Moment after(Moment moment) {
    // The library gets only fixed offsets, so this class alone decides about the changes.
    Instant from =
        Instant.ofEpochMilli(moment.millis()).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    ZoneOffset offset = zone.getRules().getOffset(from.minusSeconds(1));
    ZoneOffsetTransition change = zone.getRules().nextTransition(from.minusSeconds(1));
    while (true) {
      Instant next = firstFrom(from, offset);
      if (change == null || next.isBefore(change.getInstant())) {
        if (!hasFixedHours || !isRepeated(next)) {
          return new Moment(next.toEpochMilli());
        }
        from = next.plusSeconds(1);
      } else if (hasFixedHours && next.isBefore(change.getInstant().plus(change.getDuration()))) {
        return new Moment(change.getInstant().toEpochMilli());
      } else {
        from = change.getInstant();
        offset = change.getOffsetAfter();
        change = zone.getRules().nextTransition(from);
      }
    }
  }

  private Instant firstFrom(Instant from, ZoneOffset offset) {
    return times.stream()
        .flatMap(each -> each.after(from.minusSeconds(1).atZone(offset)).stream())
        .map(ZonedDateTime::toInstant)
        .min(Comparator.naturalOrder())
        .orElseThrow(
            () -> new IllegalArgumentException("the cron expression names no date that exists"));
  }

  private boolean isRepeated(Instant time) {
    return time.atZone(zone).withEarlierOffsetAtOverlap().toInstant().isBefore(time);
  }

  private record Times(ExecutionTime all, Set<DayOfWeek> weekdays) {
    /** Returns the next time. Each date falls on each weekday within 40 years. */
    Optional<ZonedDateTime> after(ZonedDateTime time) {
      Optional<ZonedDateTime> next = all.nextExecution(time);
      while (next.isPresent() && !weekdays.contains(next.get().getDayOfWeek())) {
        next =
            all.nextExecution(next.get().truncatedTo(ChronoUnit.DAYS).plusDays(1).minusSeconds(1));
      }
      return next;
    }
  }
}
