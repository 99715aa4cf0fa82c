package dev.ordinal.node.programs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CollectionPlanTest {
  private static final long MIB = 1 << 20;

  private final CollectionPlan plan = new CollectionPlan();

  @Test
  void twoCollectionsFollowABurstAndThenTheHeapRests() {
    assertThat(plan.isDue(500 * MIB, 7)).isTrue();
    assertThat(plan.isDue(502 * MIB, 8)).isTrue();
    assertThat(plan.isDue(504 * MIB, 9)).isFalse();
    assertThat(plan.isDue(563 * MIB, 9)).isFalse();
    assertThat(plan.isDue(564 * MIB, 9)).isTrue();
  }

  @Test
  void theCollectionsDuringABurstDoNotCount() {
    assertThat(plan.isDue(500 * MIB, 7)).isTrue();
    assertThat(plan.isDue(900 * MIB, 20)).isTrue();
    assertThat(plan.isDue(901 * MIB, 21)).isTrue();
  }
}
