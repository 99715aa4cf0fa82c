package dev.ordinal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

class OrdinalMainTest {
  @Test
  void aMistakeIsExplainedInOneLineThatSaysWhereToReadOn() {
    StringWriter said = new StringWriter();
    int code =
        OrdinalMain.commandLine()
            .setErr(new PrintWriter(said, true))
            .execute("get", "a", "--colour", "red");
    assertThat(code).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString().lines())
        .singleElement()
        .asString()
        .startsWith("ordinal get: ")
        .contains("--colour")
        .endsWith("see 'ordinal get --help'");
  }

  @ParameterizedTest
  @CsvSource({
    "gte, get",
    "staus, status",
    "bakcup, backup",
    "member lst, list",
    "get k --adresses=x, --addresses",
    "--jsno get k, --json",
  })
  void theWordThatWasMeantIsSuggested(String typed, String meant) {
    StringWriter said = new StringWriter();
    int code =
        OrdinalMain.commandLine().setErr(new PrintWriter(said, true)).execute(typed.split(" "));
    assertThat(code).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("did you mean '" + meant + "'?");
  }

  @ParameterizedTest
  @CsvSource({
    "import f, true",
    "import f --dry-run, false",
    "access on, true",
    "member list, false",
    "get k, false",
    "up, false"
  })
  void onlyCommandsThatMayWriteWarnWhenInterrupted(String words, boolean warns) {
    assertThat(OrdinalMain.mayWrite(OrdinalMain.commandLine().parseArgs(words.split(" "))))
        .isEqualTo(warns);
  }

  /** The script prints this file, so that nobody waits for a JVM to be helped. */
  @Test
  void theHelpHasAllVerbsInLinesThatFitATerminal() throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("..", "..", "packaging", "scripts", "help.txt"));
    assertThat(lines).allMatch(line -> line.length() <= 80);
    assertThat(lines.getFirst())
        .startsWith(OrdinalMain.commandLine().getCommandSpec().version()[0] + ": ");
    assertThat(
            lines.stream()
                .filter(line -> line.matches("  [a-z].*"))
                .map(line -> line.replaceFirst("  ([a-z-]+).*", "$1")))
        .filteredOn(verb -> !verb.equals("help"))
        .containsAll(OrdinalMain.commandLine().getSubcommands().keySet());
  }

  @ParameterizedTest
  @CsvSource({"demo --qos", "demo --watch --qos", "demo --policy least-fragmented"})
  void anOptionOfTheClusterManagerSaysWhichArchiveItNeeds(String words) {
    StringWriter said = new StringWriter();
    int code =
        OrdinalMain.commandLine().setErr(new PrintWriter(said, true)).execute(words.split(" "));
    assertThat(code).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("needs the cluster manager", "the archive ordinal");
  }

  @Test
  void theVersionIsThatOfTheBuild() throws IOException {
    assertThat(Files.readString(Path.of("pom.xml")))
        .contains("<version>%s</version>".formatted(Verb.VERSION.substring("ordinal ".length())));
  }

  @Test
  void bashCompletesVerbsAndOptions() throws IOException, InterruptedException {
    StringWriter script = new StringWriter();
    assertThat(
            OrdinalMain.commandLine().setOut(new PrintWriter(script, true)).execute("completion"))
        .isZero();
    assertThat(completed(script.toString(), "ordinal", "sta")).isEqualTo("status");
    assertThat(completed(script.toString(), "ordinal", "get", "--ra")).isEqualTo("--raw");
  }

  private static String completed(String script, String... words)
      throws IOException, InterruptedException {
    String line = String.join(" ", words);
    Process bash =
        new ProcessBuilder(
                "bash",
                "-c",
                String.format(
                    "eval \"$0\"; COMP_WORDS=(%s); COMP_CWORD=%d; COMP_LINE='%s'; COMP_POINT=%d;"
                        + " _complete_ordinal; echo \"${COMPREPLY[*]}\"",
                    line, words.length - 1, line, line.length()),
                script)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String completed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    bash.waitFor();
    return completed.strip();
  }

  /** Without a label of its own, an option shows the name of a variable: {@code <seconds>}. */
  @Test
  void whatAnOptionTakesHasAName() {
    named(OrdinalMain.commandLine());
  }

  private static void named(CommandLine line) {
    for (ArgSpec argument : line.getCommandSpec().args()) {
      if (argument.arity().max() > 0) {
        assertThat(argument.paramLabel()).as(argument.toString()).doesNotContain("<");
      }
    }
    line.getSubcommands().values().forEach(OrdinalMainTest::named);
  }
}
