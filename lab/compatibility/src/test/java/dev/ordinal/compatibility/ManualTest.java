package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual is complete, and its guarantees have their tests. */
class ManualTest {
  private static final Path DOCS = Page.PROJECT.resolve("docs");
  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))\\.(\\w+)`");
  private static final List<String> MODULES =
      List.of(
          "journal", "store-server", "store-embedded", "client", "chaos-tests", "lab/simulation");

  @Test
  void theIndexListsEveryPage() throws IOException {
    Page index = Page.read(DOCS.resolve("README.md"));
    assertThat(Page.all())
        .filteredOn(page -> page.path().startsWith(DOCS) && !page.equals(index))
        .filteredOn(page -> !index.text().contains("(" + DOCS.relativize(page.path()) + ")"))
        .as("pages that docs/README.md does not list")
        .isEmpty();
  }

  /** The Python client's tests run that example, in two copies and through a failover. */
  @Test
  void theReadmeShowsTheExampleScheduler() throws IOException {
    assertThat(Files.readString(Page.PROJECT.resolve("README.md")))
        .contains(Files.readString(Page.PROJECT.resolve("examples/python/scheduler.py")));
  }

  @Test
  void everyGuaranteeNamesATest() {
    assertThat(guarantees().lines().filter(line -> line.startsWith("| ")))
        .filteredOn(row -> !row.startsWith("| guarantee |"))
        .isNotEmpty()
        .allMatch(TEST.asPredicate());
  }

  @Test
  void theTestsOfTheGuaranteesExist() throws IOException {
    List<Path> sources = testSources();
    for (MatchResult named : TEST.matcher(guarantees()).results().toList()) {
      assertThat(sources)
          .filteredOn(file -> file.endsWith(named.group(1) + ".java"))
          .as(named.group())
          .anySatisfy(file -> assertThat(file).content().contains("void " + named.group(2) + "("));
    }
  }

  private static String guarantees() {
    return Page.read(DOCS.resolve("concepts/guarantees.md")).text();
  }

  private static List<Path> testSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Page.PROJECT.resolve(module).resolve("src/test/java"))) {
        files.forEach(sources::add);
      }
    }
    return sources;
  }
}
