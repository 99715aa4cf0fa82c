package dev.ordinal.terminal;

import java.io.PrintWriter;
import java.lang.reflect.AnnotatedElement;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.TypeConversionException;

/** Makes the command line of each program: the same rules for what is typed and what is told. */
public final class CommandLines {
  private CommandLines() {}

  /**
   * The command line of {@code program}. Words are taken as they are typed: one that begins with
   * {@code @} names no file, but for an option that {@link FromFile} reads.
   *
   * @param verbs those that {@code program} does not name itself
   */
  public static CommandLine of(Object program, Failures failures, Object... verbs) {
    // Numbers look the same everywhere, and other programs can read them.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    CommandLine line = new Program(program);
    for (Object verb : verbs) {
      line.addSubcommand(verb);
    }
    // Each of these holds for all verbs that are there by now.
    return line.setExpandAtFiles(false)
        .registerConverter(int.class, CommandLines::intOf)
        .registerConverter(Integer.class, CommandLines::intOf)
        .registerConverter(long.class, CommandLines::longOf)
        .registerConverter(Long.class, CommandLines::longOf)
        .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUsageHelpAutoWidth(true)
        .setExecutionStrategy(parsed -> run(parsed, failures))
        .setExecutionExceptionHandler(failures)
        .setParameterExceptionHandler((refusal, _) -> Complaint.of(refusal));
  }

  private static int intOf(String word) {
    return (int) wholeNumber(word, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private static long longOf(String word) {
    return wholeNumber(word, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Picocli would name a type of Java: "is not an int". */
  private static long wholeNumber(String word, long min, long max) {
    BigInteger number;
    try {
      number = new BigInteger(word);
    } catch (NumberFormatException _) {
      throw new TypeConversionException(
          "'%s' must be a whole number in digits only, without separator or unit".formatted(word));
    }
    if (number.compareTo(BigInteger.valueOf(max)) > 0) {
      throw new TypeConversionException("'%s' is too large".formatted(word));
    }
    if (number.compareTo(BigInteger.valueOf(min)) < 0) {
      throw new TypeConversionException("'%s' is too small".formatted(word));
    }
    return number.longValue();
  }

  private static final class Program extends CommandLine {
    Program(Object program) {
      super(program);
    }

    @Override
    public int execute(String... words) {
      return super.execute(VerbsFirst.order(this, words));
    }
  }

  /** Picocli lets an {@link Error} pass, and the JVM would end with 1, which means "refused". */
  private static int run(ParseResult parsed, Failures failures) {
    for (ParseResult verb = parsed; verb != null; verb = verb.subcommand()) {
      verb.matchedOptions().forEach(CommandLines::checkBounds);
    }
    try {
      return new RunLast().execute(parsed);
    } catch (Error error) {
      return failures.fault(error, parsed.commandSpec().commandLine());
    }
  }

  private static void checkBounds(OptionSpec option) {
    Within bounds =
        option.userObject() instanceof AnnotatedElement declared
            ? declared.getAnnotation(Within.class)
            : null;
    if (bounds != null
        && option.getValue() instanceof Number value
        && (value.longValue() < bounds.min() || value.longValue() > bounds.max())) {
      String allowed =
          bounds.max() == Long.MAX_VALUE
              ? "at least " + bounds.min()
              : bounds.min() + " to " + bounds.max();
      throw new ParameterException(
          option.command().commandLine(),
          "%s must be %s, was %s".formatted(option.longestName(), allowed, value));
    }
  }
}
