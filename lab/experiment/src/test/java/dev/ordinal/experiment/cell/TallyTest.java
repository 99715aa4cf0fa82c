package dev.ordinal.experiment.cell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TallyTest {
  private final Tally tally = new Tally("job", 2);

  @Test
  void theConflictFractionCountsTransactionsByThoseAcceptedWhole() {
    tally.begin(0);
    tally.decided(100, 10, 10);
    tally.decided(100, 10, 9);
    tally.decided(100, 1, 0);
    tally.decided(100, 0, 0);
    assertThat(tally.figures(1_000).conflictFraction()).isEqualTo(2);
  }

  @Test
  void timeForWhatWasRefusedOrFittedNowhereIsWasted() {
    tally.begin(0);
    tally.decided(300, 10, 10);
    tally.decided(100, 10, 5);
    tally.decided(100, 0, 0);
    ClassFigures figures = tally.figures(1_000);
    assertThat(figures.wastedShare()).isEqualTo(150.0 / 500);
    assertThat(figures.busyness()).isEqualTo(500.0 / 1_000 / 2);
  }

  @Test
  void whatHappensBeforeMeasuringBeginsDoesNotCount() {
    tally.submitted(10);
    tally.begun(5);
    tally.decided(100, 10, 0);
    tally.begin(100);
    tally.submitted(4);
    tally.begun(2_000_000);
    tally.decided(100, 4, 2);
    ClassFigures figures = tally.figures(200);
    assertThat(figures.waited()).isEqualTo(new Seconds(1, 2, 2));
    assertThat(figures.placedShare()).isEqualTo(0.5);
  }
}
