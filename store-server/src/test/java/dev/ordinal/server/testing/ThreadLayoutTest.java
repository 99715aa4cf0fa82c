package dev.ordinal.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests reach the threads of a small and of a large machine. */
class ThreadLayoutTest {
  @ParameterizedTest
  @CsvSource({"2, false", "4, true"})
  void consensusAndPeersHaveTheirOwnThreadsAboveTwoProcessors(
      int processors, boolean separate, @TempDir Path folder) {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (TestCluster _ = TestCluster.start(folder, 1, usual -> usual.withProcessors(processors))) {
      List<String> started =
          Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> !before.contains(thread))
              .map(Thread::getName)
              .toList();

      assertThat(started).filteredOn("consensus"::equals).hasSize(separate ? 1 : 0);
      assertThat(started).filteredOn(name -> name.startsWith("peers-")).hasSize(separate ? 1 : 0);
    }
  }

  @Test
  void theCallingClassDecides() {
    assertThat(TestProcessors.callingTest()).isEqualTo("ThreadLayout");
  }

  @Test
  void aboutHalfOfTheTestClassesGetEachLayout() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      List<Integer> counts =
          files
              .map(file -> String.valueOf(file.getFileName()))
              .filter(name -> name.matches(".*(Test|IT)\\.java"))
              .map(name -> TestProcessors.of(name.replaceFirst("(Test|IT)\\.java", "")))
              .toList();

      assertThat(counts)
          .containsOnly(2, 4)
          .filteredOn(count -> count == 2)
          .hasSizeBetween(counts.size() / 3, 2 * counts.size() / 3);
    }
  }
}
