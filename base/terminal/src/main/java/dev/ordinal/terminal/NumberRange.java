package dev.ordinal.terminal;

import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The numbers that an option or parameter allows: those of its {@link Within} that fit its type.
 *
 * @param name of the option or parameter, as the help shows it
 * @param min inclusive
 * @param max inclusive
 * @param hasMax false if only the type limits the number
 * @param hint advice that ends the error; may be empty
 */
public record NumberRange(
    String name, BigDecimal min, BigDecimal max, boolean hasMax, String hint) {
  /** Empty if {@code argument} declares no range. */
  public static Optional<NumberRange> of(ArgSpec argument) {
    if (!(argument.userObject() instanceof AnnotatedElement declared)) {
      return Optional.empty();
    }
    String name = nameOf(argument);
    Within.Decimal decimal = declared.getAnnotation(Within.Decimal.class);
    if (decimal != null) {
      return Optional.of(
          new NumberRange(name, exact(decimal.min()), exact(decimal.max()), true, ""));
    }
    Within whole = declared.getAnnotation(Within.class);
    if (whole == null) {
      return Optional.empty();
    }
    boolean isInt =
        Stream.of(argument.auxiliaryTypes())
            .anyMatch(type -> type == int.class || type == Integer.class);
    long min = isInt ? Math.max(whole.min(), Integer.MIN_VALUE) : whole.min();
    long max = isInt ? Math.min(whole.max(), Integer.MAX_VALUE) : whole.max();
    return Optional.of(
        new NumberRange(name, exact(min), exact(max), whole.max() != Long.MAX_VALUE, whole.hint()));
  }

  static String nameOf(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  /** The error for the first number in {@code value} that is out of range; empty if none is. */
  Optional<String> objection(@Nullable Object value) {
    return numbers(value).filter(number -> !contains(number)).findFirst().map(this::refusal);
  }

  private static Stream<BigDecimal> numbers(@Nullable Object value) {
    return switch (value) {
      case Number number -> Stream.of(exact(number));
      case Collection<?> list -> list.stream().flatMap(NumberRange::numbers);
      case Map<?, ?> map -> numbers(map.values());
      case null, default -> Stream.empty();
    };
  }

  private static BigDecimal exact(Number number) {
    return new BigDecimal(number.toString()).stripTrailingZeros();
  }

  private boolean contains(BigDecimal number) {
    return number.compareTo(min) >= 0 && number.compareTo(max) <= 0;
  }

  private String refusal(BigDecimal number) {
    boolean minSuffices = !hasMax && number.compareTo(min) < 0 && min.signum() >= 0;
    String allowed =
        minSuffices
            ? "at least " + min.toPlainString()
            : min.toPlainString() + " to " + max.toPlainString();
    return "%s must be %s, was %s%s"
        .formatted(name, allowed, number.toPlainString(), hint.isEmpty() ? "" : "; " + hint);
  }
}
