package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Primitives;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.NumberRange;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Every number that a program takes on its command line has a range, and the range is checked. */
class NumberRangesIT {
  private static final int USAGE = 2;

  private static Stream<ArgSpec> numbers(CommandSpec command) {
    return command.args().stream()
        .filter(argument ->
            Stream.of(argument.auxiliaryTypes())
                .anyMatch(type -> Number.class.isAssignableFrom(Primitives.wrap(type))));
  }

  @Test
  void everyNumberDeclaresItsRange() {
    assertThat(
            Commands.all()
                .flatMap(NumberRangesIT::numbers)
                .filter(number -> NumberRange.of(number).isEmpty())
                .map(number -> number.userObject().toString()))
        .as("numbers without @Within")
        .isEmpty();
  }

  @Test
  void everyRangeTakesItsBoundsAndRefusesTheirNeighbours() {
    assertThat(Commands.all().flatMap(NumberRangesIT::numbers))
        .hasSizeGreaterThan(100)
        .allSatisfy(number -> NumberRange.of(number).ifPresent(range -> tryOut(number, range)));
  }

  private static void tryOut(ArgSpec number, NumberRange range) {
    StringWriter said = new StringWriter();
    CommandLine line =
        CommandLines.of(number.command().root(), Failures.NONE_EXPECTED)
            .setOut(new PrintWriter(Writer.nullWriter()))
            .setErr(new PrintWriter(said));
    for (BigDecimal allowed : List.of(range.min(), range.max())) {
      assertThat(line.execute(words(number, allowed))).as("%s", said).isZero();
    }
    for (BigDecimal wrong :
        List.of(range.min().subtract(BigDecimal.ONE), range.max().add(BigDecimal.ONE))) {
      said.getBuffer().setLength(0);
      assertThat(line.execute(words(number, wrong))).as("%s %s", range, wrong).isEqualTo(USAGE);
      assertThat(said.toString())
          .contains(
              range.name() + " must be ",
              range.min().toPlainString(),
              ", was " + wrong.toPlainString());
    }
  }

  /** With {@code --help} no verb runs, and nothing else is required. */
  private static String[] words(ArgSpec number, BigDecimal value) {
    String text = (number.typeInfo().isMap() ? "name=" : "") + value.toPlainString();
    List<String> words = new ArrayList<>(List.of("--help"));
    for (CommandSpec verb = number.command(); verb.parent() != null; verb = verb.parent()) {
      words.addFirst(verb.name());
    }
    if (number instanceof OptionSpec option) {
      words.add(option.longestName() + "=" + text);
    } else {
      for (int i = 0; i < ((PositionalParamSpec) number).index().min(); i++) {
        words.add("1");
      }
      words.add(text);
    }
    return words.toArray(String[]::new);
  }
}
