package dev.ordinal.bench.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeChoiceTest {
  private static final Resources NODE = new Resources(4, 4, 4);
  private static final Resources NEED = new Resources(2, 1, 0);
  private static final ClusterTrace TRACE =
      new ClusterTrace(Collections.nCopies(4, NODE), List.of(NEED));

  private final Resources[] free = TRACE.nodes().toArray(Resources[]::new);

  @Test
  void aSchedulerTriesOtherNodesOnlyIfItsOwnAreFull() {
    NodeChoice second = new NodeChoice(new Scenario(TRACE, true), 1, 2);
    assertThat(second.of(NEED, free)).containsExactlyInAnyOrder(2, 3);

    Arrays.fill(free, 2, 4, new Resources(1, 4, 4));

    assertThat(second.of(NEED, free)).containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void withoutOwnNodesTheFullestOfAllComesFirst() {
    free[0] = NEED;

    assertThat(new NodeChoice(new Scenario(TRACE, false), 1, 2).of(NEED, free))
        .hasSize(4)
        .startsWith(0);
  }

  @Test
  void tasksWithoutGpusFillAnotherResource() {
    assertThat(TRACE.scarcest().applyAsLong(NEED)).isEqualTo(NEED.cpuMilli());
    assertThat(TRACE.hasWork()).isTrue();
    assertThat(new ClusterTrace(List.of(NEED), List.of(NODE)).hasWork()).isFalse();
  }
}
