package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small runs of the real thing: their figures are in the order that theory says. */
@Tag("experiment")
class ConflictsIT {
  private static final int JOBS = 300;
  private static final int SEED = 1;

  /** Equal points have equal figures, so that each is run once. */
  private static final Map<ConflictPoint, Double> KNOWN = new ConcurrentHashMap<>();

  @Test
  void theFinerTheDetectionTheFewerTheConflicts() {
    double journal = conflicts("random", Detection.JOURNAL, 1, 16);
    double node = conflicts("random", Detection.NODE, 1, 16);
    double resource = conflicts("random", Detection.RESOURCE, 1, 16);
    assertThat(journal).isGreaterThan(2 * node);
    assertThat(node).isGreaterThan(2 * resource);
  }

  @Test
  void aSchedulerAloneNeverConflictsAndManyConflictMoreThanFew() {
    for (Detection detection : Detection.values()) {
      double few = conflicts("random", detection, 1, 4);
      double many = conflicts("random", detection, 1, 16);
      assertThat(conflicts("random", detection, 1, 1)).as("%s, alone", detection).isZero();
      assertThat(many).as("%s, many and few", detection).isGreaterThan(few);
    }
  }

  @Test
  void whoeverWantsTheSameNodeConflictsMoreUnlessThereAreAlternatives() {
    double same = conflicts("first-fit", Detection.RESOURCE, 1, 16);
    assertThat(same).isGreaterThan(10 * conflicts("random", Detection.RESOURCE, 1, 16));
    assertThat(conflicts("first-fit", Detection.RESOURCE, 3, 16)).isLessThan(same / 10);
  }

  @Test
  void equalSeedsGiveEqualFigures() {
    ConflictPoint.Way way = new ConflictPoint.Way(Detection.NODE, CommitMode.INCREMENTAL, 1);
    ConflictPoint point = new ConflictPoint("fullest-of-8", way, 8);
    ClassFigures first = figures(point);
    assertThat(figures(point)).isEqualTo(first);
    assertThat(first.conflictFraction()).isPositive();
  }

  /** Of whole jobs. */
  private static double conflicts(
      String policy, Detection detection, int alternatives, int schedulers) {
    ConflictPoint.Way way = new ConflictPoint.Way(detection, CommitMode.GANG, alternatives);
    return KNOWN.computeIfAbsent(
        new ConflictPoint(policy, way, schedulers), point -> figures(point).conflictFraction());
  }

  private static ClassFigures figures(ConflictPoint point) {
    return CellRun.of(point.setup(JOBS), SEED).getFirst();
  }
}
