package dev.ordinal.terminal;

import com.google.common.collect.Range;
import dev.ordinal.common.Amount;
import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** Reads the numbers of a command line, and checks each against its {@link NumberRange}. */
final class Numbers {
  private Numbers() {}

  /** Replaces the converters of picocli, whose errors name types of Java: "is not an int". */
  static CommandLine readBy(CommandLine line) {
    return line.registerConverter(int.class, Numbers::intOf)
        .registerConverter(Integer.class, Numbers::intOf)
        .registerConverter(long.class, Numbers::longOf)
        .registerConverter(Long.class, Numbers::longOf)
        .registerConverter(double.class, Numbers::doubleOf)
        .registerConverter(Double.class, Numbers::doubleOf)
        .registerConverter(boolean.class, new Grammar.Flag())
        .registerConverter(Boolean.class, new Grammar.Flag())
        .registerConverter(URI.class, Numbers::urlOf);
  }

  private static int intOf(String word) {
    return toInt(wholeNumber(word));
  }

  static long longOf(String word) {
    return toLong(wholeNumber(word));
  }

  private static BigInteger wholeNumber(String word) {
    try {
      return new BigInteger(word);
    } catch (NumberFormatException _) {
      throw new TypeConversionException(
          "'%s' must be a whole number in digits only, without separator or unit".formatted(word));
    }
  }

  static int toInt(BigInteger number) {
    return fitting(number, Integer.SIZE).intValue();
  }

  static long toLong(BigInteger number) {
    return fitting(number, Long.SIZE).longValue();
  }

  private static BigInteger fitting(BigInteger number, int bits) {
    if (number.bitLength() >= bits) {
      throw new Overflow(number);
    }
    return number;
  }

  /** Unlike {@link Double#parseDouble}, this takes neither {@code NaN} nor {@code 2d} for 2. */
  static double doubleOf(String word) {
    double number;
    try {
      number = new BigDecimal(word).doubleValue();
    } catch (NumberFormatException _) {
      throw new TypeConversionException(
          "'%s' must be a number such as 2 or 0.5, without a unit".formatted(word));
    }
    if (Double.isInfinite(number)) {
      throw new TypeConversionException("'%s' has too many digits".formatted(word));
    }
    return number;
  }

  /** {@link URI} itself takes any number for a port, and the host in "host:80" for a scheme. */
  private static URI urlOf(String word) {
    if (!word.matches("(?i)https?://.+")) {
      throw new TypeConversionException(
          "'%s' is no URL such as http://HOST:PORT or https://HOST:PORT".formatted(word));
    }
    URI url;
    try {
      url = new URI(word);
    } catch (URISyntaxException wrong) {
      throw new TypeConversionException("'%s' is no URL: %s".formatted(word, wrong.getReason()));
    }
    String _ = new CheckedPort().convert(Objects.requireNonNullElse(url.getRawAuthority(), ""));
    return url;
  }

  /** A whole number that does not fit its type. */
  static final class Overflow extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final BigInteger number;

    Overflow(BigInteger number) {
      super("'%s' is too %s".formatted(number, number.signum() > 0 ? "large" : "small"));
      this.number = number;
    }
  }

  /** The error with the allowed range, if {@code refusal} is of a number too long for its type. */
  static Optional<String> overflow(ParameterException refusal) {
    return refusal.getCause() instanceof Overflow overflow && refusal.getArgSpec() != null
        ? NumberRange.of(refusal.getArgSpec()).flatMap(range -> range.objection(overflow.number))
        : Optional.empty();
  }

  /** Throws a usage error for a number out of range, be it typed or from a configuration file. */
  static void checkRanges(ParseResult verb) {
    CommandSpec command = verb.commandSpec();
    for (ArgSpec argument : command.args()) {
      Optional<String> objection =
          NumberRange.of(argument)
              .filter(_ -> verb.matchedArgs().contains(argument) || isConfigured(command, argument))
              .flatMap(range -> range.objection(argument.getValue()))
              .or(() -> timeObjection(argument));
      if (objection.isPresent()) {
        throw new ParameterException(command.commandLine(), objection.get());
      }
    }
  }

  private static Optional<String> timeObjection(ArgSpec argument) {
    Within.Time range =
        argument.userObject() instanceof AnnotatedElement declared
            ? declared.getAnnotation(Within.Time.class)
            : null;
    if (range != null
        && argument.getValue() instanceof Duration time
        && !time.equals(Durations.NEVER)
        && !Range.closed(Durations.of(range.min()), Durations.of(range.max())).contains(time)) {
      return Optional.of(
          "%s must be %s to %s, was %s"
              .formatted(
                  NumberRange.nameOf(argument), range.min(), range.max(), Durations.text(time)));
    }
    return Optional.empty();
  }

  /** Returns a warning for each amount of CPU that was probably meant as cores. */
  static List<String> warnings(ParseResult verb) {
    return verb.matchedOptionsSet().stream()
        .filter(option -> Stream.of(option.converters()).anyMatch(Grammar.Cpu.class::isInstance))
        .flatMap(option ->
            Amount.CPU_UNITS
                .warning(option.longestName(), option.originalStringValues().getLast())
                .stream())
        .toList();
  }

  private static boolean isConfigured(CommandSpec command, ArgSpec argument) {
    IDefaultValueProvider file = command.defaultValueProvider();
    try {
      return file != null && file.defaultValue(argument) != null;
    } catch (Exception e) {
      throw new IllegalStateException("the parser has read this default before", e);
    }
  }
}
