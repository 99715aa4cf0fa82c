package dev.ordinal.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The store's command line with the extension on its class path. */
class ManagerExtensionTest {
  @Test
  void theHelpListsExactlyTheCommandsOfBothHalves() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../../packaging/scripts/help.txt"));

    assertThat(
            lines.stream()
                .filter(line -> line.matches("  [a-z].*"))
                .map(line -> line.replaceFirst("  ([a-z-]+).*", "$1")))
        .filteredOn(verb -> !verb.equals("help"))
        .containsExactlyInAnyOrderElementsOf(OrdinalMain.commandLine().getSubcommands().keySet());
  }

  @Test
  void itsCommandsAreSuggestedAfterATypo() {
    StringWriter said = new StringWriter();

    int _ = OrdinalMain.commandLine().setErr(new PrintWriter(said, true)).execute("clsuter");

    assertThat(said.toString()).contains("did you mean 'cluster'?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"grant", "revoke"})
  void everyRightOfAClusterHasItsOption(String verb) {
    CommandLine.ParseResult parsed = OrdinalMain.commandLine().parseArgs("access", verb, "role");

    assertThat(parsed.asCommandLineList().getLast().getCommandSpec().optionsMap().keySet())
        .containsAll(List.of(ClusterRight.values()).stream().map(ClusterRight::option).toList());
  }

  @Test
  void bothHalvesAreOfOneRelease() {
    assertThat(Verb.VERSION).startsWith("ordinal " + ClusterLevel.OWN_RELEASE);
  }
}
