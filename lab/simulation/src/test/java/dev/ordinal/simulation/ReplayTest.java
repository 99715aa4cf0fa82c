package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A seed is a bug report only if it means the same everywhere. */
class ReplayTest {
  private static final long SEEDS = 5;

  @Test
  void twoRunsOfASeedAreTheSame() {
    assertThat(Sweep.run(Recipe.seeds(100, 20), 2, _ -> {}).figures().digest())
        .isEqualTo(Sweep.run(Recipe.seeds(100, 20), 1, _ -> {}).figures().digest());
  }

  @Test
  void anotherJavaMachineWithOtherHashCodesSeesTheSame() throws Exception {
    String digest =
        "%016x".formatted(Sweep.run(Recipe.seeds(1, SEEDS), 1, _ -> {}).figures().digest());
    assertThat(sweepElsewhere("-XX:hashCode=2", "-XX:TieredStopAtLevel=1"))
        .contains("\"digest\":\"" + digest + "\"");
  }

  private static String sweepElsewhere(String... flags) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder();
    builder.command().add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    builder.command().add("-XX:+UnlockExperimentalVMOptions");
    builder.command().addAll(Stream.of(flags).toList());
    builder
        .command()
        .addAll(List.of("-cp", System.getProperty("java.class.path"), SimMain.class.getName()));
    builder.command().addAll(Stream.of("--seeds", "" + SEEDS, "--json").toList());
    Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return out;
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
