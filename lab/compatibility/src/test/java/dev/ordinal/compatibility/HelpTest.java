package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** Picocli begins a new line for each element of a description, and reads it as a format. */
class HelpTest {
  @Test
  void anOptionIsDescribedInOneParagraph() {
    assertThat(Commands.all().flatMap(command -> command.args().stream()).map(ArgSpec::description))
        .isNotEmpty()
        .allSatisfy(lines -> assertThat(lines).hasSizeLessThanOrEqualTo(1));
  }

  /** Every usage error points to --help. The stand-ins for other programs take any word. */
  @Test
  void everyVerbTakesHelp() {
    assertThat(
            Commands.all()
                .filter(command -> !command.parser().unmatchedArgumentsAllowed())
                .filter(command -> !command.optionsMap().containsKey("--help"))
                .map(command -> command.qualifiedName()))
        .isEmpty();
  }

  @Test
  void helpIsWrittenWithoutWarnings() {
    PrintStream standardError = System.err;
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
    try {
      assertThat(Commands.all().map(command -> new CommandLine(command).getUsageMessage()))
          .isNotEmpty()
          .allMatch(help -> help.contains("Usage:"));
    } finally {
      System.setErr(standardError);
    }
    assertThat(errors.toString(StandardCharsets.UTF_8)).doesNotContain("picocli WARN");
  }

  @Test
  void theDescriptionOfAVerbBreaksLinesOnlyAfterSentences() {
    assertThat(Commands.all().map(command -> List.of(command.usageMessage().description())))
        .isNotEmpty()
        .allSatisfy(lines ->
            assertThat(lines.subList(0, Math.max(0, lines.size() - 1)))
                .allMatch(line -> line.isEmpty() || line.endsWith(".") || line.endsWith(":")));
  }
}
