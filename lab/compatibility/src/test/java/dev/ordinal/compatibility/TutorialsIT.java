package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands of the tutorials and recipes print what their pages show. */
@Tag("manual")
@Tag("heavy") // Their programs have the default timeouts, which a new JVM can miss under load.
class TutorialsIT {
  static final Path TUTORIALS = Page.PROJECT.resolve("docs/start");

  /** {@link MavenProjectsIT} follows it, because it needs the published libraries. */
  static final Path WITH_MAVEN = TUTORIALS.resolve("first-scheduler.md");

  private static final Path WITH_BOTO3 = TUTORIALS.resolve("first-jobs.md");

  private static final Path WITH_PYTHON = TUTORIALS.resolve("python-scheduler.md");
  private static final TutorialPorts PORTS = TutorialPorts.reserve();
  private static final String CLOUD = "./ordinal cloud up";
  private static final String STORE =
      """
      ```console
      $ ./ordinal up --replicas 1
      …
      end with Ctrl-C; the data stays in .ordinal/up
      ```
      """;

  @TempDir private Path folder;

  /** Also those of the last release, if their programs have changed since. */
  static List<Page> ofTheStore() throws IOException {
    List<Page> pages = new ArrayList<>(Page.all());
    pages.removeIf(page -> !isOfTheStore(page));
    for (Page page : ReleasedExamples.pages()) {
      if (isOfTheStore(page) && !ReleasedExamples.changedBlocks(page).isEmpty()) {
        pages.add(page);
      }
    }
    return pages;
  }

  static boolean isOfTheStore(Page page) {
    return page.path().startsWith(TUTORIALS)
        && !page.text().contains(CLOUD)
        && !page.path().equals(WITH_MAVEN);
  }

  static List<Page> ofAClusterWithTheAwsCli() throws IOException {
    return pagesIn(TUTORIALS)
        .filter(page -> page.text().contains(CLOUD) && !page.path().equals(WITH_BOTO3))
        .filter(page -> !page.path().equals(WITH_PYTHON) && !page.path().equals(WITH_MAVEN))
        .toList();
  }

  static List<Page> recipes() throws IOException {
    return pagesIn(Page.PROJECT.resolve("examples/recipes")).toList();
  }

  private static Stream<Page> pagesIn(Path folder) throws IOException {
    return Page.all().stream().filter(page -> page.path().startsWith(folder));
  }

  @ParameterizedTest
  @MethodSource("ofTheStore")
  void aTutorialPrintsWhatItShows(Page page) throws Exception {
    follow("", page);
  }

  @Test
  void theProgramOfTheReadmePrintsWhatItShows() throws Exception {
    Page readme = Page.read(Page.PROJECT.resolve("README.md"));
    assertThat(Tutorial.of(readme.text()).steps()).hasAtLeastOneElementOfType(Tutorial.Save.class);
    follow("", readme);
  }

  /** {@link ExamplesIT} runs their programs too, without comparing the output. */
  @Tag("long")
  @ParameterizedTest
  @MethodSource("recipes")
  void aRecipePrintsWhatItShows(Page page) throws Exception {
    follow(STORE, page);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("ofAClusterWithTheAwsCli")
  void aTutorialOfAClusterPrintsWhatItShows(Page page) throws Exception {
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_AWS")) || isInstalled("aws", "python3", "curl"),
        "skipped: needs the programs aws, python3 and curl");
    follow("", page);
  }

  @Tag("long")
  @Test
  void theRecoveryDrillPrintsWhatItShows() throws Exception {
    follow("", Page.read(Page.PROJECT.resolve("examples/recovery-drill.md")));
  }

  @Tag("long")
  @Test
  void theTutorialOfJobsPrintsWhatItShows() throws Exception {
    follow("```console\n$ " + ProgramsIT.programs() + "\n```\n", Page.read(WITH_BOTO3));
  }

  @Tag("long")
  @Test
  void theTutorialOfAPythonSchedulerPrintsWhatItShows() throws Exception {
    String examples = "cp -r '%s' .".formatted(Page.PROJECT.resolve("examples"));
    follow(
        "```console\n$ " + ProgramsIT.programs() + Python.EXPORT + examples + "\n```\n",
        Page.read(WITH_PYTHON));
  }

  static boolean isInstalled(String... programs) {
    List<String> path = List.of(System.getenv("PATH").split(":", -1));
    return Stream.of(programs)
        .allMatch(name -> path.stream().anyMatch(each -> Files.isExecutable(Path.of(each, name))));
  }

  private void follow(String preparation, Page page) throws Exception {
    assertThat(Tutorial.of(page.text()).steps()).hasAtLeastOneElementOfType(Tutorial.Type.class);
    try (Reader reader = new Reader(folder, PORTS)) {
      reader.follow(preparation + page.text());
    }
  }

  @Test
  void aPageThatShowsOtherOutputFails() throws Exception {
    String page =
        """
        Save this as `note`:

        ```text
        committed at order ID 1
        ```

        ```console
        $ cat note
        committed at order ID %d
        ```
        """;
    try (Reader reader = new Reader(folder, PORTS)) {
      reader.follow(page.formatted(1));
      assertThatThrownBy(() -> reader.follow(page.formatted(2)))
          .isInstanceOf(AssertionError.class)
          .hasMessageContainingAll("$ cat note", "order ID 1", "order ID 2");
    }
  }

  @Test
  void onlyIdsAndWhatIsLeftOutMayDiffer() {
    Transcript shown = new Transcript("node 1  pid 11555\n…\nready\n");
    assertThat(shown.match("node 1 pid 7\nany\nlines\nready\n").orElseThrow())
        .containsEntry("11555", "7");
    assertThat(shown.match("node 2 pid 7\nready\n")).isEmpty();
    assertThat(shown.match("node 1 pid none\nready\n")).isEmpty();
    assertThat(shown.match("node 1 pid 7\nnot ready\n")).isEmpty();
    assertThat(shown.match("node 1 pid 7\nready\nerror\n")).isEmpty();
  }
}
