package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed gives the same run in another process. */
@Tag("simulation")
class ReplayIT {
  private static final long SEEDS = 5;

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
}
