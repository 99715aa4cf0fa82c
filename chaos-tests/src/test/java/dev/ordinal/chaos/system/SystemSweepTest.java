package dev.ordinal.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** A few seeds of the whole system, and the verb that runs them. */
class SystemSweepTest {
  @Test
  void everyHistoryIsSoundInAFewRuns() {
    SystemSweep sweep = SystemSweep.run(1, 8, _ -> {});
    assertThat(sweep.wrong()).as(sweep.text(0)).isEmpty();
  }

  @Test
  void aReplayPrintsWhatClientsWereTold() {
    StringWriter out = new StringWriter();
    PrintWriter err = new PrintWriter(new StringWriter());
    assertThat(
            SystemMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(err)
                .execute("--seed", "3"))
        .isZero();
    assertThat(out.toString()).contains("Commit[", "Committed[", "the history is correct");
  }

  @Test
  void wrongUsageExitsWithTwo() {
    StringWriter err = new StringWriter();
    PrintWriter out = new PrintWriter(new StringWriter());
    assertThat(
            SystemMain.commandLine()
                .setOut(out)
                .setErr(new PrintWriter(err))
                .execute("--seeds", "0"))
        .isEqualTo(2);
    assertThat(err.toString()).contains("must be at least 1", "see 'ordinal sim system --help'");
  }
}
