package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The last release's programs work unchanged with today's libraries and store. {@link ExamplesIT}
 * runs the short examples of its pages, and {@link TutorialsIT} its tutorials of the store.
 */
@Tag("manual")
class ReleasedExamplesIT {
  private static final String PYTHON = "examples/python/";

  /** The arguments with which pytest tests each example. */
  private static final Map<String, String> PYTESTS =
      Map.of(
          PYTHON + "placement_service.py", "tests/test_placement_service.py",
          PYTHON + "scheduler.py", "tests/test_queue_scheduler.py",
          PYTHON + "assignment.py", "tests/test_run.py -k assignment",
          PYTHON + "least_attained.py", "tests/test_run.py -k least_attained",
          PYTHON + "shortest_remaining.py", "tests/test_run.py -k shortest_remaining");

  @TempDir private Path folder;

  @BeforeEach
  void unpack() throws IOException {
    ReleasedExamples.unpackOverClients(folder);
  }

  @Test
  void theChangelogHasEachStepThatAnExampleNeeds() throws IOException {
    String changelog = Files.readString(Page.PROJECT.resolve("CHANGELOG.md"));
    for (ReleasedExamples.UpgradeStep step : ReleasedExamples.STEPS) {
      assertThat(folder.resolve(step.page())).content().contains(step.before());
      assertThat(changelog).as(step.page()).contains(step.mention());
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("dev.ordinal.compatibility.ReleasedExamples#changedFiles")
  void aFileWorks(String name) throws Exception {
    Path file = folder.resolve(name);
    Files.writeString(file, ReleasedExamples.upgraded(name, Files.readString(file)));
    if (PYTESTS.containsKey(name)) {
      pytest(Objects.requireNonNull(PYTESTS.get(name)));
    } else if (name.equals(PYTHON + "placer.py")) {
      runPlacer(file);
    } else if (name.startsWith("examples/node/")) {
      runNode();
    } else if (name.startsWith("client/go/")) {
      Path module = folder.resolve("client/go");
      runGo(module, "go vet ./examples/... && go test -count=1 -run ^Example .");
    } else if (name.startsWith("examples/replay/")) {
      JavaProgram.test(List.of(Files.readString(file)), folder);
    } else {
      failAsUntested(name);
    }
  }

  static List<Page> changedPages() throws IOException {
    List<Page> changed = new ArrayList<>();
    for (Page page : ReleasedExamples.pages()) {
      if (!TutorialsIT.isOfTheStore(page) && !ReleasedExamples.changedBlocks(page).isEmpty()) {
        changed.add(page);
      }
    }
    return changed;
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("changedPages")
  void theProgramsOfAPageWork(Page page) throws Exception {
    List<Page.Block> changed = new ArrayList<>(ReleasedExamples.changedBlocks(page));
    changed.removeAll(ExamplesIT.examples(page));
    String scheduler = Files.readString(folder.resolve(PYTHON + "scheduler.py"));
    changed.removeIf(block -> block.text().equals(scheduler));

    // The classes of one page use each other.
    List<Page.Block> java =
        page.blocks().stream().filter(block -> block.language().equals("java")).toList();
    if (changed.removeAll(java)) {
      List<Page.Block> classes = new ArrayList<>(java);
      classes.removeAll(ExamplesIT.examples(page));
      JavaProgram.test(classes.stream().map(Page.Block::text).toList(), folder);
    }
    for (Page.Block block : changed) {
      if (block.text().startsWith("package main")) {
        Path module = Files.createTempDirectory(folder, "module");
        Files.writeString(module.resolve("go.mod"), "module example\n\ngo 1.24\n");
        Files.writeString(module.resolve("main.go"), block.text());
        runGo(module, "go run .");
      } else {
        failAsUntested(page + ":\n" + block.text());
      }
    }
  }

  private static void failAsUntested(String example) {
    fail("this example has changed since the last release; run its old form here: " + example);
  }

  private void pytest(String arguments) throws Exception {
    String[] words = ("-m pytest -q -x " + arguments).split(" ", -1);
    assertThat(withStore(Python.of(folder.resolve("client/python"), Python.recent(), words)))
        .contains(" passed")
        .doesNotContain(" skipped");
  }

  private void runPlacer(Path file) throws Exception {
    String command = "\"$0\" \"$1\" fill --nodes=11 --tasks=120 && \"$0\" \"$1\" place a";
    assertThat(withStore(Python.of(folder, "sh", "-c", command, Python.recent(), file.toString())))
        .contains("placed: 120, refused: 0");
  }

  private void runNode() throws Exception {
    Program.require("npm", "ORDINAL_NODE");
    Path example = folder.resolve("examples/node");
    Program.installNodeModules(example);
    String protos = Page.PROJECT.resolve("proto/src/main/protobuf").toString();
    String command = "exec node main.mjs \"$0\" \"$ORDINAL_ADDRESSES\"";
    assertThat(withStore(Program.of(example, "sh", "-c", command, protos)))
        .contains("holds the printer", "greeting is hello from Node");
  }

  private void runGo(Path module, String command) throws Exception {
    Go.require();
    ProcessBuilder go = Go.of(module, "sh", "-c", command);
    go.command().set(0, folder.resolve("client/go/with-go").toString());
    withStore(go);
  }

  private String withStore(ProcessBuilder program) throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(Files.createTempDirectory(folder, "store"), 1)) {
      program.environment().put("ORDINAL_ADDRESSES", store.addresses().getFirst());
      program.environment().put("ORDINAL_TEST_ADDRESSES", store.addresses().getFirst());
      return Program.run(0, program);
    }
  }
}
