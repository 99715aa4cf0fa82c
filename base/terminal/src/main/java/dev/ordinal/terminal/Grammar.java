package dev.ordinal.terminal;

import dev.ordinal.common.Amount;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code converter} of every time, size, CPU and switch. {@link Durations}, {@link Amount} and
 * {@link Switch} do the parsing. A class here only says what a bare number means, and which type
 * the field has.
 */
public sealed interface Grammar<T> extends ITypeConverter<T> {
  /** Throws {@link IllegalArgumentException} with a message for the user. */
  T parse(String text);

  @Override
  default T convert(String text) {
    try {
      return parse(text);
    } catch (Numbers.Overflow reportedWithItsRange) {
      throw reportedWithItsRange;
    } catch (IllegalArgumentException wrong) {
      throw new TypeConversionException(wrong.getMessage());
    }
  }

  /** A time; a bare number is seconds. New options take this one. */
  final class Time implements Grammar<Duration> {
    @Override
    public Duration parse(String text) {
      return Durations.of(text, ChronoUnit.SECONDS);
    }
  }

  /** A {@link Time}, or {@code never} for {@link Durations#NEVER}. */
  final class TimeOrNever implements Grammar<Duration> {
    @Override
    public Duration parse(String text) {
      return text.equalsIgnoreCase("never") ? Durations.NEVER : new Time().parse(text);
    }
  }

  /** A time that needs a unit, because seconds in place of days would do harm. */
  final class TimeWithUnit implements Grammar<Duration> {
    @Override
    public Duration parse(String text) {
      return Durations.of(text);
    }
  }

  /** A time; a bare number is minutes. */
  final class TimeOrMinutes implements Grammar<Duration> {
    @Override
    public Duration parse(String text) {
      return Durations.of(text, ChronoUnit.MINUTES);
    }
  }

  /** A time; a bare number is hours. */
  final class TimeOrHours implements Grammar<Duration> {
    @Override
    public Duration parse(String text) {
      return Durations.of(text, ChronoUnit.HOURS);
    }
  }

  /** An age such as {@code 2h}, or a time with a zone. A bare number could be either. */
  final class Since implements Grammar<Instant> {
    @Override
    public Instant parse(String text) {
      return parse(text, Clock.system(ZoneId.systemDefault()));
    }

    static Instant parse(String text, Clock clock) {
      Optional<Duration> age = Durations.parse(text);
      if (age.isPresent()) {
        return clock.instant().minus(age.get());
      } else if (MomentArgument.parse(text, clock) instanceof MomentArgument.AtTime(Instant time)) {
        return time;
      }
      throw new IllegalArgumentException(
          "write an age such as 10m, or a time with a zone, not '%s'".formatted(text));
    }
  }

  /** A time in milliseconds. */
  final class Millis implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Durations.count(text, ChronoUnit.MILLIS));
    }
  }

  /** The same for a {@code long}. */
  final class LongMillis implements Grammar<Long> {
    @Override
    public Long parse(String text) {
      return Numbers.toLong(Durations.count(text, ChronoUnit.MILLIS));
    }
  }

  /** A time in seconds. */
  final class Seconds implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Durations.count(text, ChronoUnit.SECONDS));
    }
  }

  /** The same for a {@code long}. */
  final class LongSeconds implements Grammar<Long> {
    @Override
    public Long parse(String text) {
      return Numbers.toLong(Durations.count(text, ChronoUnit.SECONDS));
    }
  }

  /** A time in whole days. */
  final class Days implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Durations.count(text, ChronoUnit.DAYS));
    }
  }

  /** A time in hours, which may have a fraction. */
  final class Hours implements Grammar<Double> {
    @Override
    public Double parse(String text) {
      return text.matches("[-+.\\deE]+")
          ? Numbers.doubleOf(text)
          : Durations.of(text).toMillis() / (double) Duration.ofHours(1).toMillis();
    }
  }

  /** A size in bytes. */
  final class Bytes implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Amount.BYTES.parse(text));
    }
  }

  /** The same for a {@code long}. */
  final class LongBytes implements Grammar<Long> {
    @Override
    public Long parse(String text) {
      return Numbers.toLong(Amount.BYTES.parse(text));
    }
  }

  /** A size in MiB. */
  final class Mebibytes implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Amount.MEBIBYTES.parse(text));
    }
  }

  /** The same for a {@code long}. */
  final class LongMebibytes implements Grammar<Long> {
    @Override
    public Long parse(String text) {
      return Numbers.toLong(Amount.MEBIBYTES.parse(text));
    }
  }

  /** CPU in units. {@link CommandLines} warns of a small bare number. */
  final class Cpu implements Grammar<Integer> {
    @Override
    public Integer parse(String text) {
      return Numbers.toInt(Amount.CPU_UNITS.parse(text));
    }
  }

  /** A switch that is a parameter. Picocli mistakes an optional boolean for a flag. */
  final class OnOff implements Grammar<Switch> {
    @Override
    public Switch parse(String text) {
      return Switch.parse(text);
    }
  }

  /** A switch that is an option. Every boolean has this converter without naming it. */
  final class Flag implements Grammar<Boolean> {
    @Override
    public Boolean parse(String text) {
      return Switch.isSet(text);
    }
  }
}
