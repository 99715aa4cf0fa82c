package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed that fails on one machine fails alike on another. The other JVM has other identity hashes,
 * caches, language and time zone, and runs the seeds in the opposite order.
 */
@Tag("cluster")
class SameJournalIT {

  @TempDir private Path folder;

  @Test
  void anotherJvmWritesTheSameJournals() throws Exception {
    compare(Integer.getInteger("sweep.seeds", 2));
  }

  @Test
  @Tag("long")
  void alsoForManySeeds() throws Exception {
    compare(50);
  }

  private void compare(int count) throws Exception {
    Path theirs = folder.resolve("summaries");
    Path log = folder.resolve("log");
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=1",
                "-Duser.language=tr",
                "-Duser.timezone=Asia/Kathmandu",
                "-cp",
                System.getProperty("java.class.path"),
                SameJournalIT.class.getName(),
                theirs.toString(),
                Integer.toString(count))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      List<String> ours = summaries(seeds(count));
      assertThat(other.waitFor()).as("%s", Files.readString(log)).isZero();
      assertThat(Files.readAllLines(theirs)).containsExactlyElementsOf(ours);
    } finally {
      other.destroyForcibly();
    }
  }

  /** The other JVM. Its arguments are the file to write, and the number of seeds. */
  public static void main(String[] arguments) throws IOException {
    Files.write(
        Path.of(arguments[0]),
        summaries(seeds(Integer.parseInt(arguments[1])).reversed()).reversed());
  }

  private static List<Long> seeds(int count) {
    return LongStream.rangeClosed(1, count).boxed().toList();
  }

  private static List<String> summaries(List<Long> seeds) {
    return seeds.stream()
        .map(seed -> "seed " + seed + ": " + SeededRun.run(seed) + ContestRun.run(seed))
        .toList();
  }
}
