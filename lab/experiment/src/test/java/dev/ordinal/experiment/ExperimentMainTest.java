package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ExperimentMainTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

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
