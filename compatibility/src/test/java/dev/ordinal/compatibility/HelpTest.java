package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;

/** Each element of a description begins a new line, however wide the terminal is. */
class HelpTest {
  @Test
  void anOptionIsDescribedInOneParagraph() {
    assertThat(Commands.all().flatMap(command -> command.args().stream()).map(ArgSpec::description))
        .isNotEmpty()
        .allSatisfy(lines -> assertThat(lines).hasSizeLessThanOrEqualTo(1));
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
