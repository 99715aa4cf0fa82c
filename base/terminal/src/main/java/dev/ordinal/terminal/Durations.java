package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses durations such as {@code 7d}, {@code 1h30m} and {@code 90 minutes}. Each number needs a
 * unit.
 */
public final class Durations {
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

  /** The {@code converter} of an option that takes a duration. */
  public static final class Converter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return parse(text)
            .orElseThrow(() ->
                new TypeConversionException(
                    "'%s' is no duration; write up to 9 digits and a unit, such as 36h or 7d"
                        .formatted(Printable.of(text))));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
