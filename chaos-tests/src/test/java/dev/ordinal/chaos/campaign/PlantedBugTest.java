package dev.ordinal.chaos.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.history.Anomaly;
import org.junit.jupiter.api.Test;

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
