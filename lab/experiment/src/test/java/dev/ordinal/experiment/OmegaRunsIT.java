package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.Effort;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Short runs: what is expected of the long ones holds for them roughly. */
@Tag("experiment")
class OmegaRunsIT {
  private static final double HOURS = 0.5;
  private static final int SEED = 1;

  @Test
  void schedulersThinkAsMuchAsTheirJobsAskFor() {
    OmegaPoint point = point(Detection.RESOURCE, CommitMode.INCREMENTAL);
    List<ClassFigures> figures = CellRun.of(point.setup(HOURS), SEED);
    for (int team = 0; team < figures.size(); team++) {
      double expected = QueueingTheory.load(point.teams().get(team));
      assertThat(figures.get(team).busyness()).isCloseTo(expected, withinPercentage(30));
      assertThat(figures.get(team).placedShare()).isCloseTo(1, withinPercentage(10));
    }
  }

  @Tag("long")
  @Test
  void servicesConflictMostWhereWholeJobsAreRefusedForAMachineThatSomebodyElseUses() {
    double fine = conflicts(Detection.RESOURCE, CommitMode.INCREMENTAL);
    double coarse = conflicts(Detection.NODE, CommitMode.GANG);
    assertThat(coarse).isGreaterThan(2 * fine);
  }

  @Tag("long")
  @Test
  void aServiceWhoseRoomIsHeldAfterOneRefusalIsNotRefusedAgain() {
    ConflictPoint.Way way = new ConflictPoint.Way(Detection.NODE, CommitMode.GANG, 1);
    OmegaPoint point = new OmegaPoint(way, 4, 4, 16, 1);
    ClassFigures services = CellRun.of(point.setup(HOURS), SEED).getLast();
    assertThat(services.efforts()).extracting(Effort::attempts).contains(1, 2).allMatch(n -> n < 3);
  }

  private static double conflicts(Detection detection, CommitMode commit) {
    return CellRun.of(point(detection, commit).setup(HOURS), SEED).getLast().conflictFraction();
  }

  /** Services take 8 s to decide about. */
  private static OmegaPoint point(Detection detection, CommitMode commit) {
    return new OmegaPoint(new ConflictPoint.Way(detection, commit, 1), 4, 2, 8);
  }
}
