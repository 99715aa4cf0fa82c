package dev.ordinal.demo.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeRankingTest {
  private static final NodePool CLUSTER =
      NodePool.of("n%d", Collections.nCopies(3, new NodeShape(8, 8, 3, "T4")));

  private final FreeCapacity[] free = {
    new FreeCapacity(CLUSTER.node(0), 8, 8, 1_000, 600, 1_000),
    new FreeCapacity(CLUSTER.node(1), 8, 8, 400, 400, 400),
    new FreeCapacity(CLUSTER.node(2), 2, 2, 900, 0, 500)
  };

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LEAST_FRAGMENTED")
  void aShareGetsTheFullestSingleDeviceThatHoldsIt(DemoPolicy policy) {
    assertThat(best(policy, 1, 500, List.of())).containsExactlyInAnyOrder("n0 1", "n2 2");
  }

  @Test
  void wholeDevicesMustBeUnused() {
    assertThat(best(DemoPolicy.FIRST_FIT, 2, 1_000, List.of())).containsExactly("n0 0;2");
    assertThat(best(DemoPolicy.FIRST_FIT, 3, 1_000, List.of())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"BEST_FIT", "FULLEST_OF_8"})
  void theFullestNodeComesFirst(DemoPolicy policy) {
    assertThat(best(policy, 1, 100, List.of())).containsExactly("n2 2", "n1 0", "n0 1");
  }

  @Test
  void aTaskGetsOnlyItsModels() {
    assertThat(best(DemoPolicy.RANDOM, 1, 100, List.of("A10"))).isEmpty();
    assertThat(best(DemoPolicy.RANDOM, 1, 100, List.of("A10", "T4"))).hasSize(3);
  }

  private List<String> best(DemoPolicy policy, int gpus, int gpuMilli, List<String> models) {
    PendingTask task = new PendingTask("t", new ResourceRequest(1, 1, gpus, gpuMilli, models));
    List<Placement> best = new NodeRanking(CLUSTER, policy, 1).best(task, free, 3);
    return best.stream().map(each -> each.node().name() + " " + each.devices()).toList();
  }
}
