package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentMainTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void rivalSchedulersFillTheGpusAndOverbookNone(@TempDir Path lists) throws IOException {
    Path nodes =
        Files.writeString(
            lists.resolve("nodes.csv"),
            "sn,cpu_milli,memory_mib,gpu,model\na,99,99,2,T4\nb,99,99,2,T4\n");
    Path pods =
        Files.writeString(
            lists.resolve("pods.csv"),
            "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec\np,1,1,1,300,T4\n");
    StringWriter printed = new StringWriter();
    ExperimentMain.commandLine()
        .setOut(new PrintWriter(printed))
        .execute("packing", "--nodes=" + nodes, "--pods=" + pods, "--schedulers=4", "--batch=2");
    assertThat(printed.toString()).contains("pods.csv: 90.00 % allocated (90.00 to 90.00)");
  }

  @Test
  void wrongNumbersAreNamedWithWhatIsAllowed() {
    assertThat(run("--seeds", "0")).isEqualTo(2);
    assertThat(err.toString()).contains("--seeds must be 1 to 1000", "was 0");
  }

  @Test
  void aRunHasToLastForSomeTime() {
    assertThat(run("--hours", "0")).isEqualTo(2);
    assertThat(err.toString()).contains("--hours must be 0.1 to 1000, was 0");
  }

  @Test
  void aTraceThatIsNotThereIsNoticedBeforeAnythingRuns() {
    assertThat(run("--openb", "no-such-folder")).isEqualTo(2);
    assertThat(err.toString()).contains("must name a folder", "no-such-folder");
  }

  @Test
  void aTraceIsAnsweredWithTheCommandsThatUseIt(@TempDir Path folder) throws IOException {
    // A file in place of the report's folder ends the command before its long runs.
    Path file = Files.createFile(folder.resolve("file"));
    assertThat(run("--openb", folder.toString(), "--report", file.toString())).isEqualTo(2);
    assertThat(err.toString()).contains("does not use the trace in " + folder, "ordinal replay");
  }

  @Test
  void aRunWithTooLargeJobsIsRefusedBeforeAnyReplicaStarts() {
    assertThat(run("c2m", "--tasks", "1001")).isEqualTo(2);
    assertThat(err.toString()).contains("--tasks must be 1 to 1000, was 1001");
  }

  @Test
  void helpNamesEveryOption() {
    assertThat(run("--help")).isZero();
    assertThat(out.toString()).contains("--quick", "--seeds", "--threads", "--openb", "--report");
  }

  private int run(String... args) {
    return ExperimentMain.commandLine()
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(args);
  }
}
