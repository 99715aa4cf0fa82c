package dev.ordinal.batch.model;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.ordinal.manager.model.Moment;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;

/**
 * Computes the times of a cron expression in a time zone.
 *
 * <p>A fixed hour happens once a day, also when the clocks change: a time that they skip comes at
 * the change, and one that they repeat comes only the first time. An expression for every hour
 * follows the real time.
 */
public final class CronTimes {
  private final ExecutionTime times;
  private final ZoneId zone;
  private final boolean hasFixedHours;

  /** Throws {@link IllegalArgumentException} if either is not valid. */
  public CronTimes(String expression, String timeZone) {
    try {
      this.times =
          ExecutionTime.forCron(
              new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX))
                  .parse(expression));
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
    this.hasFixedHours = !expression.strip().matches("\\S+\\s+\\*\\s.*");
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
    return times
        .nextExecution(from.minusSeconds(1).atZone(offset))
        .map(ZonedDateTime::toInstant)
        .orElseThrow(
            () -> new IllegalArgumentException("the cron expression names no date that exists"));
  }

  private boolean isRepeated(Instant time) {
    return time.atZone(zone).withEarlierOffsetAtOverlap().toInstant().isBefore(time);
  }
}
