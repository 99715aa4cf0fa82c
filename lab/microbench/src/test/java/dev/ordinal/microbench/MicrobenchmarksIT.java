package dev.ordinal.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs of the scripts {@code run}, {@code journal} and {@code pair}, at a tiny size. */
@Tag("benchmarks")
class MicrobenchmarksIT {
  @TempDir private Path folder;

  @Test
  void eachBenchmarkReportsItsProcessorTime() throws Exception {
    String output =
        java(
            "-Djmh.ignoreLock=true org.openjdk.jmh.Main -f 0 -wi 0 -i 1 -r 10ms -foe true -prof "
                + CpuTimeProfiler.class.getName());

    for (String name : List.of("TransactionDecoder", "RecordDecoder", "KeyHash", "CommitFrames")) {
      assertThat(output).containsPattern(name + "Benchmark\\.\\w+:cpu .* ns/op");
    }
  }

  @Test
  void theJournalReportsWritesReadsAndItsStart() throws Exception {
    assertThat(
            java(
                "-Dkeys=2000 -Dwrites=640 -Drounds=1 -Dreads=1000 "
                    + JournalCost.class.getName()
                    + " state"))
        .containsPattern("write: [\\d.]+ us")
        .containsPattern("same page: [\\d.]+ us a row")
        .containsPattern("start: \\d+ ms");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoEqualBuildsAgreeAndReportEachStage(boolean puts) throws Exception {
    String classPath = System.getProperty("java.class.path");
    Files.writeString(
        folder.resolve("build.args"), "-XX:TieredStopAtLevel=1 -cp \"" + classPath + "\"");

    String output =
        java(
            "-DwarmUp=1000 -Doperations=2000 -Dputs=%b %s . . one=build.args two=build.args"
                .formatted(puts, SideBySide.class.getName()));

    assertThat(output)
        .containsPattern("apply( +[\\d.]+){3}")
        .containsPattern("sum( +[\\d.]+){3}")
        .contains("Both have the same digests");
  }

  private String java(String arguments) throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"));
    java.command().addAll(List.of(arguments.split(" ", -1)));
    Process process = java.directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s", output).isZero();
    return output;
  }
}
