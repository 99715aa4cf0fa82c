package dev.ordinal.chaos.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly;
import dev.ordinal.simulation.mutants.Mutants;
import dev.ordinal.simulation.mutants.PlantedClasses;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a judge finds a bug in real replicas. */
class PlantedBugTest {
  @Test
  void aTimeoutOrAnUnrelatedAnomalyDoesNotCount() {
    assertThat(PlantedBug.all())
        .isNotEmpty()
        .allMatch(bug ->
            bug.anomalies().stream()
                .allMatch(kind -> bug.isShownBy(new Anomaly(kind, "x").toString())))
        .noneMatch(bug -> bug.isShownBy(new Anomaly(Anomaly.Kind.UNDECIDED, "x").toString()))
        .noneMatch(bug -> bug.isShownBy("50 more commits did not come within 1 minute"));
  }

  /** Hunts take long and run seldom, so they would notice a stale patch only much later. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos/ageing/ageing.diff",
        "chaos/campaign/replicas.diff",
        "chaos/isolation/isolation.diff",
        "chaos/system/conditions.diff",
        "chaos/system/journal.diff",
        "chaos/system/placer.diff",
        "chaos/system/pools.diff",
        "simulation/mutants/consensus.diff",
        "simulation/mutants/lasting.diff",
        "simulation/mutants/log.diff"
      })
  void everyBugCanBePlantedInThePresentSources(String patches) {
    assertThat(Mutants.read(PlantedBug.class, "/dev/ordinal/" + patches))
        .isNotEmpty()
        .allSatisfy(bug -> assertThat(PlantedClasses.sources(bug, Path.of(".."))).isNotEmpty());
  }

  @Test
  void aStalledViewShowsOnlyTheBugOfSubscribers() {
    Findings findings = new Findings();
    findings.viewsStalled("the mirror");

    assertThat(PlantedBug.all())
        .filteredOn(bug -> bug.isShownBy(findings.violations().getFirst()))
        .extracting(bug -> bug.mutant().name())
        .containsExactly("M49 subscribers stay on a replica that is cut off");
  }
}
