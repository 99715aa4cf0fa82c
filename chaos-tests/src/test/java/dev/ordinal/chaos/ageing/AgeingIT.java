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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  @CsvSource({"A1, 'quiet store, files: grows'", "A2, 'quiet store, disk of state: grows'"})
  void aPlantedBugIsFound(String name, String finding) throws Exception {
    Mutant bug = AgeingHunt.bugs(name).getFirst();

    assertThat(new AgeingHunt(run, ChaosMain.class, Path.of("..")).findings(bug))
        .anyMatch(found -> found.startsWith(finding));
  }
}
