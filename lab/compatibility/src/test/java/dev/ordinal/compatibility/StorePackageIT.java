package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.extension.ManagerExtension;
import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive {@code ordinal-store}, unpacked by itself. */
@Tag("packages")
@Tag("heavy") // Its programs have the default timeouts, and no AOT caches.
class StorePackageIT {
  @TempDir private static Path home;
  @TempDir private Path folder;

  @BeforeAll
  static void unpack() throws Exception {
    String archive = Archive.store().toString();
    Program.run(0, Program.of(home, "tar", "-xzf", archive, "--strip-components=1"));
  }

  @Test
  void itHasNothingOfTheClusterHalf() throws Exception {
    assertThat(Program.run(0, Program.of(home, "ls", "lib")))
        .contains("ordinal-store-server", "ordinal-cli", "ordinal-backup", "ordinal-store-console")
        .doesNotContain("ordinal-cluster", "ordinal-console", "ordinal-agent", "docker-java")
        .doesNotContain("kubernetes-client");
  }

  @Test
  void theDemoRunsWithoutAnotherJava() throws Exception {
    Program.script(folder.resolve("java"), "exit 1");
    ProcessBuilder demo = ordinal("demo", "--tasks=1000");
    demo.environment().merge("PATH", folder.toString(), (usual, first) -> first + ":" + usual);

    assertThat(Program.run(0, demo))
        .contains("the leader of the store is killed", "4 schedulers placed 1,000 tasks")
        .doesNotContain("cluster manager");
  }

  @Test
  void eachCommandOfTheClusterHalfSaysWhichArchiveItNeeds() throws Exception {
    for (String command : new ManagerExtension().commands()) {
      assertThat(Program.run(2, ordinal(command, "--help")))
          .contains(command + " needs the cluster manager", "the archive ordinal");
    }
    assertThat(Program.run(0, ordinal("access", "grant", "--help")))
        .contains("The rights for clusters come with the archive ordinal");
  }

  @Test
  void theHelpListsExactlyTheVerbsThatRun() throws Exception {
    List<String> listed = verbs(Program.run(0, ordinal("--help")));
    assertThat(listed).contains("console", "webhook", "webhook-pod", "run");

    for (String verb : verbs(Files.readString(home.resolve("config/help.txt")))) {
      if (listed.contains(verb)) {
        assertThat(Program.run(0, ordinal(verb, "--help"))).contains("Usage: ordinal " + verb);
      } else {
        assertThat(Program.run(2, ordinal(verb, "--help")))
            .containsAnyOf("comes with the archive ordinal", "only for a checkout");
      }
    }
  }

  @Test
  void onlyListedVerbsAreCompletedAndSuggested() throws Exception {
    String help = Program.run(0, ordinal("--help"));
    List<String> completed =
        Pattern.compile("function _picocli_ordinal_([a-z]+)\\(")
            .matcher(Program.run(0, ordinal("completion")))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(completed)
        .containsExactlyInAnyOrderElementsOf(
            verbs(help).stream().map(verb -> verb.replace("-", "")).toList());
    assertThat(help).doesNotContain("Run a cluster", "Test and measure");
    assertThat(Program.run(2, ordinal("consol"))).contains("did you mean 'console'?");
    assertThat(Program.run(2, ordinal("bnech"))).doesNotContain("'bench'");
  }

  private static List<String> verbs(String help) {
    return help.lines()
        .filter(line -> line.matches("  [a-z].*"))
        .map(line -> line.replaceFirst("  ([a-z-]+).*", "$1"))
        .filter(verb -> !verb.equals("help"))
        .toList();
  }

  @Test
  void anInstallationHasNothingToBuild() throws Exception {
    assertThat(Program.run(2, ordinal("build"))).contains("is built already");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/start/first-store.md",
        "docs/start/first-program.md",
        "examples/recovery-drill.md"
      })
  void aTutorialOfTheStorePrintsWhatItShows(String path) throws Exception {
    String page = Page.read(Page.PROJECT.resolve(path)).text();
    try (Reader reader = new Reader(folder, TutorialPorts.reserve())) {
      Files.delete(folder.resolve("ordinal"));
      Files.createSymbolicLink(folder.resolve("ordinal"), home.resolve("ordinal"));

      reader.follow(page);
    }
  }

  private ProcessBuilder ordinal(String... words) {
    ProcessBuilder process = Program.of(folder, home.resolve("ordinal").toString());
    process.command().addAll(List.of(words));
    return process;
  }
}
