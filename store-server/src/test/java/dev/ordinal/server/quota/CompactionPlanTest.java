package dev.ordinal.server.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A full store rewrites its live data only when that can gain something. */
class CompactionPlanTest {
  private final CompactionPlan plan = new CompactionPlan();

  @Test
  void commitsAloneCauseNoCompaction() {
    for (long order = 1; order < 100; order++) {
      assertThat(plan.next(true, order, 0)).isEqualTo(CompactionPlan.Step.NOTHING);
    }
  }

  @Test
  void aStoreWithRoomLeavesCompactionsToRocksDb() {
    assertThat(List.of(plan.next(false, 9, 0), plan.next(false, 9, 9)))
        .containsOnly(CompactionPlan.Step.NOTHING);
  }

  @Test
  void droppingThePastAnnouncesOneCompactionForTheDeletesSoFar() {
    var _ = plan.next(true, 9, 0);
    assertThat(plan.next(true, 9, 5)).isEqualTo(CompactionPlan.Step.FLUSH);
    assertThat(plan.isAnnounced()).isTrue();
    assertThat(Stream.generate(() -> plan.next(true, 9, 5)).limit(10))
        .containsOnlyOnce(CompactionPlan.Step.COMPACT);

    assertThat(plan.next(true, 9, 9)).isEqualTo(CompactionPlan.Step.FLUSH);
    assertThat(plan.isAnnounced()).isFalse();
  }
}
