package dev.ordinal.experiment.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  private static final Node SMALL = new Node(0, "small", new NodeShape(4_000, 8, 0, ""));
  private static final Node DUAL = new Node(1, "dual", new NodeShape(8_000, 16, 2, "T4"));

  private final ClusterView view = new ClusterView(new NodePool(List.of(SMALL, DUAL)));

  @Test
  void aSharedTaskTakesTheTightestDeviceThatStillFits() {
    claim(share("first", 300));
    claim(share("second", 800));
    assertThat(choose(share("third", 200)).devices()).isEqualTo(DeviceSet.of(List.of(1)));
    assertThat(choose(share("fourth", 600)).devices()).isEqualTo(DeviceSet.of(List.of(0)));
  }

  @Test
  void aTaskThatWantsWholeDevicesTakesTheLowestFreeOnes() {
    claim(share("part", 1));
    assertThat(choose(whole("task", 1)).devices()).isEqualTo(DeviceSet.of(List.of(1)));
  }

  @Test
  void anObstacleIsTheFirstCheckThatFails() {
    claim(new PendingTask("big", new ResourceRequest(7_000, 1, 0, 0, List.of())));
    claim(share("part", 1));
    assertThat(view.obstacle(DUAL, new ResourceRequest(2_000, 1, 0, 0, List.of())))
        .isEqualTo(FailedCheck.CPU);
    assertThat(view.obstacle(DUAL, new ResourceRequest(999, 20, 0, 0, List.of())))
        .isEqualTo(FailedCheck.MEMORY);
    assertThat(view.obstacle(DUAL, new ResourceRequest(1, 1, 2, 1000, List.of())))
        .isEqualTo(FailedCheck.GPU);
    assertThat(view.obstacle(SMALL, new ResourceRequest(9_000, 99, 1, 1, List.of("T4"))))
        .isEqualTo(FailedCheck.SPEC);
    assertThat(view.obstacle(DUAL, new ResourceRequest(1, 1, 1, 1, List.of())))
        .isEqualTo(FailedCheck.NONE);
  }

  @Test
  void anExplanationCountsEachNodeAtItsFirstFailingCheck() {
    Explanation explanation =
        Explanation.of(view, new ResourceRequest(9_000, 99, 1, 1000, List.of("T4")));
    assertThat(explanation).isEqualTo(new Explanation(2, 1, 1, 0, 0, 0));
  }

  @Test
  void aClaimThatDoesNotFitIsAnInvariantViolation() {
    Placement placement = choose(whole("task", 2));
    view.claim(placement);
    assertThatThrownBy(() -> view.claim(placement))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("does not fit");
  }

  @Test
  void moreThanThereIsCannotBecomeFree() {
    assertThatThrownBy(() -> view.adjust(DUAL, new NodeResource.Gpu(1), 1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("device 1 of node dual has 1001 thousandths free");
    assertThatThrownBy(() -> view.adjust(SMALL, new NodeResource.Cpu(), 1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("cpu 4001 of 4000");
  }

  @Test
  void nothingFitsWhereOthersTookMoreThanOwnPlansLeft() {
    claim(new PendingTask("own", new ResourceRequest(3_000, 1, 0, 0, List.of())));
    view.adjust(SMALL, new NodeResource.Cpu(), -2_000);
    assertThat(view.free(SMALL, new NodeResource.Cpu())).isEqualTo(-1_000);
    assertThat(choose(new PendingTask("none", new ResourceRequest(0, 0, 0, 0, List.of()))).node())
        .isEqualTo(DUAL);
  }

  @Test
  void whatBecomesFreeMakesAnUnplaceableTaskPlaceableAgain() {
    Placement all = choose(whole("all", 2));
    view.claim(all);
    Placer placer = placer();
    assertThat(placer.choose(whole("next", 1), 1)).isEmpty();
    assertThat(placer.choose(whole("next", 1), 1)).isEmpty();
    view.release(all);
    assertThat(placer.choose(whole("next", 1), 1)).isPresent();
  }

  private Placer placer() {
    return new Placer(view, new PlacementPolicy.FirstFit(), new SplittableRandom(1));
  }

  private Placement choose(PendingTask task) {
    return placer().choose(task, 1).orElseThrow().preferred();
  }

  private void claim(PendingTask task) {
    Node node = task.name().equals("own") ? SMALL : DUAL;
    DeviceSet devices =
        placer().choose(task, 2).orElseThrow().alternatives().stream()
            .filter(placement -> placement.node().equals(node))
            .findFirst()
            .orElseThrow()
            .devices();
    view.claim(new Placement(task, node, devices));
  }

  private static PendingTask share(String name, int gpuMilli) {
    return new PendingTask(name, new ResourceRequest(1, 1, 1, gpuMilli, List.of()));
  }

  private static PendingTask whole(String name, int gpus) {
    return new PendingTask(name, new ResourceRequest(1, 1, gpus, 1000, List.of()));
  }
}
