package dev.ordinal.bench.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCacheTest {
  private static final Resources NODE = new Resources(10, 10, 10);

  @Test
  void aCommitThatOverbooksAnyResourceIsFound() {
    for (Resources need :
        List.of(new Resources(6, 1, 1), new Resources(1, 6, 1), new Resources(1, 1, 6))) {
      ClusterCache cache =
          new ClusterCache(
              new ClusterTrace(List.of(NODE), List.of(need)), List.of(new Binding(0, 1)));

      assertThatThrownBy(() -> cache.apply(List.of(), List.of(new Binding(0, 2))))
          .hasMessageStartingWith("node 0 is overbooked: task 2");
    }
  }

  @Test
  void aCommitMayUseTheRoomOfItsOwnEnds() {
    ClusterCache cache =
        new ClusterCache(
            new ClusterTrace(List.of(NODE, NODE), List.of(NODE)), List.of(new Binding(0, 1)));

    cache.apply(List.of(new Binding(0, 1)), List.of(new Binding(0, 2)));

    assertThat(cache.allocation()).isEqualTo(0.5);
    assertThat(cache.placementsSeen(0)).isOne();
  }
}
