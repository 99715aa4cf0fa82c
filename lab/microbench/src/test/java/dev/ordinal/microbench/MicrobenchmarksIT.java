package dev.ordinal.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of the scripts {@code run} and {@code journal}, at a tiny size. */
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
