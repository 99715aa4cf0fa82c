package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testsupport.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed that fails on one machine fails alike on another. The other JVM has other identity hashes,
 * caches, language and time zone, and does the runs in the opposite order.
 */
@Tag("cluster")
class SameJournalIT {

  @TempDir private Path folder;

  @Test
  void anotherJvmWritesTheSameJournals() {
    check(2);
  }

  @Test
  @Tag("sweep")
  void unusedSeedsRepeat() {
    Seeds.sweep(this::check);
  }

  private void check(long seed) {
    Repeatable.run("SameJournalIT#unusedSeedsRepeat", seed, this::compare);
  }

  private void compare(long seed) throws Exception {
    Path theirs = folder.resolve("summaries");
    Path log = folder.resolve("log");
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=1",
                "-Duser.language=tr",
                "-Duser.timezone=Asia/Kathmandu",
                "-cp",
                System.getProperty("java.class.path"),
                SameJournalIT.class.getName(),
                theirs.toString(),
                Long.toString(seed))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      List<String> ours = summaries(runs(seed));
      assertThat(other.waitFor()).as("%s", Files.readString(log)).isZero();
      assertThat(Files.readAllLines(theirs)).containsExactlyElementsOf(ours);
    } finally {
      other.destroyForcibly();
    }
  }

  /** The other JVM. Its arguments are the file to write, and the seed. */
  public static void main(String[] arguments) throws IOException {
    Files.write(
        Path.of(arguments[0]), summaries(runs(Long.parseLong(arguments[1])).reversed()).reversed());
  }

  /** A contest costs much more than a run of the sweep, so each seed has two of these. */
  private static List<Supplier<SeededRun.Summary>> runs(long seed) {
    return List.of(
        () -> ContestRun.run(seed),
        () -> SeededRun.run(2 * seed - 1),
        () -> SeededRun.run(2 * seed));
  }

  private static List<String> summaries(List<Supplier<SeededRun.Summary>> runs) {
    return runs.stream().map(run -> run.get().toString()).toList();
  }
}
