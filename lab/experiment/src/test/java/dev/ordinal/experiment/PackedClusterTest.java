package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackedClusterTest {
  @Test
  void whatFitsNowhereTakesNothing() {
    NodePool one = new NodePool(List.of(new Node(0, "n0", new NodeShape(4_000, 64, 1, "T4"))));
    PackedCluster cluster = new PackedCluster(one, new PlacementPolicy.FirstFit(), 0);
    cluster.arrive(new PendingTask("half", new ResourceRequest(1_000, 16, 1, 500, List.of())));
    cluster.arrive(new PendingTask("more", new ResourceRequest(1_000, 16, 1, 600, List.of())));
    cluster.arrive(new PendingTask("rest", new ResourceRequest(2_000, 32, 1, 500, List.of())));
    assertThat(cluster.used()).isEqualTo(new PackedCluster.Used(2, 3_000, 48, 1_000));
  }
}
