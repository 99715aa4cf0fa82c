package dev.ordinal.chaos.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.Servers;
import dev.ordinal.chaos.campaign.ChaosMain;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.local.Launcher;
import dev.ordinal.simulation.mutants.Mutant;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code ./ordinal chaos --age short}. It measures this JVM, in which tests run one at a time. */
@Tag("ageing")
class AgeingIT {
  private final AgeingRun run =
      new AgeingRun(AgeingForm.SHORT, 1, new PrintWriter(System.out, true, StandardCharsets.UTF_8));

  @Test
  void everythingLevelsOffAndANewMemberCatchesUp(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path report) throws Exception {
    Launcher launcher = Servers.launcher(Processors.FOUR);

    assertThat(run.run(() -> launcher, report)).isEmpty();
    assertThat(report.resolve("ageing-1.html")).content().contains("quiet store", "busy store");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("bugs")
  void aPlantedBugIsFound(Mutant bug) throws Exception {
    assertThat(new AgeingHunt(run, ChaosMain.class, Path.of("..")).run(List.of(bug)))
        .as("bugs that did not make '%s' grow", bug.breaks())
        .isZero();
  }

  static List<Mutant> bugs() {
    return AgeingHunt.bugs("");
  }
}
