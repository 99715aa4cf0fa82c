package dev.ordinal.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
  private final HeapSizing sizing = new HeapSizing(64, 1_000);

  private List<Long> resizes(int seconds, long committed, long retained, long allocated) {
    return resizes(seconds, new HeapSizing.Use(committed, retained, retained, allocated));
  }

  private List<Long> resizes(int seconds, HeapSizing.Use use) {
    return Stream.generate(() -> sizing.next(use))
        .limit(seconds)
        .flatMap(size -> size.stream().boxed())
        .toList();
  }

  @Test
  void lightLoadCausesNoCollections() {
    assertThat(resizes(600, 64, 30, 10)).isEmpty();
    assertThat(sizing.isCleaning()).isFalse();
  }

  @Test
  void aRestingHeapKeepsLittleMoreThanItsDataUntilLoadReturns() {
    assertThat(resizes(60, 64, 20, 0)).isEmpty();
    assertThat(resizes(10, 64, 20, 0)).containsExactly(28L);
    assertThat(resizes(600, 32, 20, 0)).isEmpty();
    assertThat(resizes(1, 32, 20, 10)).isEmpty();
    assertThat(resizes(1, 32, 20, 10)).containsExactly(64L);
  }

  @Test
  void lastingLoadGrowsTheHeapAsFarAsItsLiveDataJustifies() {
    assertThat(resizes(10, 64, 30, 1)).isEmpty();
    assertThat(resizes(1, 64, 30, 30)).isEmpty();
    assertThat(resizes(1, 64, 30, 30)).containsExactly(90L);
    assertThat(resizes(2, 90, 30, 5_000)).containsExactly(260L);
    assertThat(resizes(600, 260, 30, 5_000)).isEmpty();
    assertThat(resizes(6, 500, 480, 5_000)).containsExactly(1_000L);
  }

  @Test
  void garbageDoesNotGrowTheHeap() {
    for (int cycle = 0; cycle < 100; cycle++) {
      assertThat(resizes(3, new HeapSizing.Use(300, 90, 50, 5_000))).isEmpty();
      assertThat(resizes(1, new HeapSizing.Use(300, 200, 200, 5_000))).isEmpty();
      assertThat(sizing.isAmple(300)).isTrue();
    }
  }

  @Test
  void theHeapShrinksToItsDataButNotBetweenBursts() {
    assertThat(resizes(9, 400, 100, 0)).isEmpty();
    assertThat(resizes(1, 400, 100, 300)).isEmpty();
    assertThat(resizes(9, 400, 100, 0)).isEmpty();
    assertThat(resizes(1, 400, 100, 0)).containsExactly(200L);
  }

  @Test
  void loadThatReturnsSoonKeepsItsHeapThroughLongerPauses() {
    assertThat(resizes(10, 400, 100, 0)).containsExactly(200L);
    assertThat(resizes(2, 200, 100, 300)).containsExactly(400L);
    assertThat(resizes(119, 400, 100, 0)).isEmpty();
    assertThat(resizes(1, 400, 100, 300)).isEmpty();
    assertThat(resizes(119, 400, 100, 0)).isEmpty();
    assertThat(resizes(1, 400, 100, 0)).containsExactly(200L);
  }

  @Test
  void loadThatReturnsLateLosesItsHeapAsSoonAsBefore() {
    assertThat(resizes(10, 400, 100, 0)).containsExactly(200L);
    assertThat(resizes(120, 200, 100, 0)).isEmpty();
    assertThat(resizes(2, 200, 100, 300)).containsExactly(400L);
    assertThat(resizes(10, 400, 100, 0)).containsExactly(200L);
  }

  @Test
  void liveDataMayKeepTheHeapAboveThePlan() {
    assertThat(resizes(600, 1_600, 900, 0)).isEmpty();
  }

  @Test
  void aHeapThatDoesNotShrinkIsCollectedMoreAndMoreRarely() {
    assertThat(resizes(3_600, 1_000, 30, 0)).hasSize(8);
  }

  @Test
  void whatABacklogLeftIsCleanedOnce() {
    resizes(1, 64, 30, 10);
    resizes(1, 250, 120, 10);
    assertThat(sizing.isCleaning()).isTrue();
    resizes(60, 250, 120, 0);
    assertThat(sizing.isCleaning()).isFalse();
  }

  @Test
  void cleaningEndsAMinuteAfterTheLoad() {
    resizes(2, 1_000, 500, 300);
    resizes(59, 1_000, 500, 0);
    assertThat(sizing.isCleaning()).isTrue();
    resizes(1, 1_000, 500, 0);
    assertThat(sizing.isCleaning()).isFalse();
  }
}
