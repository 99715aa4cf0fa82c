package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A moment as a person names it: an order ID, a wall-clock time, or {@code latest}. */
public sealed interface MomentArgument {
  /** The forms of a moment, for the help of an option. */
  String FORMS = "an order ID, 'latest', a time with a zone ('2026-12-27 14:03 CET'), or '10m ago'";

  /** The last transaction. */
  record Latest() implements MomentArgument {}

  /** The transaction with this order ID. */
  record AtOrder(long order) implements MomentArgument {}

  /** The last transaction whose time is at or before {@code time}. */
  record AtTime(Instant time) implements MomentArgument {}

  /**
   * Parses {@code text}.
   *
   * @param clock gives the present time, and the zone that {@code date} abbreviates on this machine
   * @throws IllegalArgumentException if it names no moment, several, or one in the future
   */
  static MomentArgument parse(String text, Clock clock) {
    int lengthMax = 200;
    if (text.length() > lengthMax) {
      throw new IllegalArgumentException(
          "a moment has at most %d characters, was %d".formatted(lengthMax, text.length()));
    }
    String words = text.replaceAll("[\\s\\p{Z}]+", " ").strip();
    if (words.equalsIgnoreCase("latest") || words.equalsIgnoreCase("now")) {
      return new Latest();
    }
    try {
      Matcher order =
          Pattern.compile("(?i)(?:order ID )?(\\d+|\\d{1,3}(?:,\\d{3})+)").matcher(words);
      return order.matches()
          ? new AtOrder(orderId(order.group(1)))
          : new AtTime(past(TypedTime.parse(words, clock), clock));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' %s".formatted(Printable.of(words), e.getMessage()), e);
    }
  }

  private static long orderId(String digits) {
    try {
      return Long.parseLong(digits.replace(",", ""));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("is too large for an order ID", e);
    }
  }

  /** Allows for a leader whose clock is a little ahead of this machine's. */
  private static Instant past(Instant time, Clock clock) {
    if (time.isAfter(clock.instant().plus(Duration.ofMinutes(1)))) {
      throw new IllegalArgumentException(
          "is in the future: it is %s now; check the date and the zone, or write 'latest'"
              .formatted(text(clock.instant())));
    }
    if (time.isBefore(Instant.EPOCH)) {
      throw new IllegalArgumentException("is before 1970");
    }
    return time;
  }

  /** A time as commands print it, such as {@code 2026-12-27T13:03:00.250Z}. It can be parsed. */
  static String text(Instant time) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
        .format(time.atOffset(ZoneOffset.UTC));
  }

  /** The {@code converter} of an option or a parameter of this type. */
  final class Converter implements ITypeConverter<MomentArgument> {
    @Override
    public MomentArgument convert(String text) {
      try {
        return parse(text, Clock.system(ZoneId.systemDefault()));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
