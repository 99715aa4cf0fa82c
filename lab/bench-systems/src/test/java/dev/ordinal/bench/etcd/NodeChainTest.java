package dev.ordinal.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.placement.Decision;
import dev.ordinal.client.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeChainTest {
  private static Decision.Choice choice(long task, Integer... nodes) {
    return new Decision.Choice(task, List.of(nodes), 0, Value.of(""));
  }

  @Test
  void noNodeIsNamedTwiceAndTasksThatShareANodeHaveNoOther() {
    Decision decision =
        new Decision(
            0,
            List.of(),
            List.of(
                choice(1, 1, 2, 3, 4, 5), choice(2, 2, 3, 5), choice(3, 6, 7), choice(4, 6, 8)));

    assertThat(NodeChain.of(decision, 3))
        .extracting(NodeChain::nodes)
        .containsExactly(List.of(1, 3, 4), List.of(2, 5), List.of(6));
  }
}
