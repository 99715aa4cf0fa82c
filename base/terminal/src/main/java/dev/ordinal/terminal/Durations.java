package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and writes durations such as {@code 7d}, {@code 1h30m} and {@code 90 minutes}. */
public final class Durations {
  /** Stands for the word {@code never}. No number is this long. */
  public static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

  private static final Pattern AMOUNT = Pattern.compile("(\\d{1,9}) ?([a-zA-Z]+) ?");
  private static final Pattern AMOUNTS = Pattern.compile("(?:" + AMOUNT.pattern() + "){1,100}");

  /** Callers may add a duration to a time in milliseconds without overflow. */
  private static final Duration MAX = Duration.ofDays(7 * 999_999_999L);

  private Durations() {}

  /**
   * Parses {@code text}. The result is empty if the text is not a series of numbers with units.
   *
   * @throws IllegalArgumentException if a unit is unknown, or the sum is too large
   */
  public static Optional<Duration> parse(String text) {
    try {
      return sum(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' %s".formatted(Printable.of(text), e.getMessage()), e);
    }
  }

  /** Works like {@link #parse}, but an error's message continues a sentence about the text. */
  static Optional<Duration> sum(String text) {
    if (!AMOUNTS.matcher(text).matches()) {
      return Optional.empty();
    }
    Duration sum = Duration.ZERO;
    Matcher amount = AMOUNT.matcher(text);
    while (amount.find()) {
      sum = sum.plus(unit(amount.group(2)).multipliedBy(Long.parseLong(amount.group(1))));
    }
    if (sum.compareTo(MAX) > 0) {
      throw new IllegalArgumentException("is too long; write less than a billion weeks");
    }
    return Optional.of(sum);
  }

  /** A capital M is refused, because it could mean months. */
  private static Duration unit(String name) {
    return switch (name.equals("M") ? name : name.toLowerCase(Locale.ROOT)) {
      case "ms" -> Duration.ofMillis(1);
      case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
      case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
      case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
      case "d", "day", "days" -> Duration.ofDays(1);
      case "w", "week", "weeks" -> Duration.ofDays(7);
      default ->
          throw new IllegalArgumentException(
              "has the unknown unit '%s'; use ms, s, m, h, d or w".formatted(name));
    };
  }

  /** Parses a duration that has units, or throws {@link IllegalArgumentException}. */
  static Duration of(String text) {
    return parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is no duration; write up to 9 digits and a unit, such as 90s, 36h or 7d"
                    .formatted(Printable.of(text))));
  }

  /** The same, but a number without a unit counts in {@code bare}. */
  public static Duration of(String text, ChronoUnit bare) {
    String plain = text.strip();
    return plain.matches("\\+?\\d{1,10}") ? Duration.of(Long.parseLong(plain), bare) : of(plain);
  }

  /**
   * Parses a duration as a number of {@code unit}, which is also that of a bare number. It rounds
   * up a part of a second, and refuses a part of a longer unit. The caller checks the range.
   */
  static BigInteger count(String text, ChronoUnit unit) {
    if (text.matches("[+-]?\\d+")) {
      return new BigInteger(text);
    }
    long millis = of(text).toMillis();
    long step = unit.getDuration().toMillis();
    if (unit.compareTo(ChronoUnit.SECONDS) > 0 && millis % step != 0) {
      throw new IllegalArgumentException(
          "'%s' must be whole %s".formatted(text, unit.name().toLowerCase(Locale.ROOT)));
    }
    return BigInteger.valueOf(Math.ceilDiv(millis, step));
  }

  /** Writes whole days as {@code 90d}, and other times as {@code 1h30m}. */
  public static String text(Duration time) {
    return time.isPositive() && time.equals(Duration.ofDays(time.toDays()))
        ? time.toDays() + "d"
        : textWithoutDays(time);
  }

  /** The same, but a day is {@code 24h}. */
  public static String textWithoutDays(Duration time) {
    return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }
}
