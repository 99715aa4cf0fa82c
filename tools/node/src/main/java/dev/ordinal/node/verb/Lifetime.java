package dev.ordinal.node.verb;

import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads how long a token or a profile is valid. */
final class Lifetime implements ITypeConverter<Duration> {
  private static final Duration MAX = Duration.ofDays(3650);

  @Override
  public Duration convert(String text) {
    Duration life = new Durations.Converter().convert(text);
    if (life.toSeconds() < 1 || life.compareTo(MAX) > 0) {
      throw new TypeConversionException("'%s' is not from 1s to 3650d".formatted(text));
    }
    return life;
  }

  /** Writes whole days as {@code 90d}, and other times as {@code 1h30m}. */
  static String text(Duration life) {
    return life.equals(Duration.ofDays(life.toDays()))
        ? life.toDays() + "d"
        : life.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }
}
