package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** A seed is a bug report only if it means the same everywhere. */
class ReplayTest {
  @Test
  void twoRunsOfASeedAreTheSame() {
    assertThat(Sweep.run(Recipe.seeds(100, 20), 2, _ -> {}).figures().digest())
        .isEqualTo(Sweep.run(Recipe.seeds(100, 20), 1, _ -> {}).figures().digest());
  }

  @Test
  void aReplayPrintsItsTraceAndExitsWithZero() {
    StringWriter out = new StringWriter();
    PrintWriter err = new PrintWriter(new StringWriter());
    int exit =
        SimMain.commandLine().setOut(new PrintWriter(out)).setErr(err).execute("--seed", "3");
    assertThat(exit).isZero();
    assertThat(out.toString()).contains("*** calm", "Heartbeat[", "every invariant held");
  }

  @Test
  void wrongUsageExitsWithTwo() {
    StringWriter err = new StringWriter();
    PrintWriter out = new PrintWriter(new StringWriter());
    assertThat(
            SimMain.commandLine().setOut(out).setErr(new PrintWriter(err)).execute("--seeds", "0"))
        .isEqualTo(2);
    assertThat(err.toString()).contains("must be at least 1", "see 'ordinal sim --help'");
    assertThat(
            SimMain.commandLine()
                .setOut(out)
                .setErr(new PrintWriter(err))
                .execute("--no-such-option"))
        .isEqualTo(2);
    assertThat(
            SimMain.commandLine()
                .setOut(out)
                .setErr(new PrintWriter(err))
                .execute("--seed", "3", "--with", "typo=0"))
        .isEqualTo(2);
    assertThat(err.toString()).contains("no condition is called typo");
  }
}
