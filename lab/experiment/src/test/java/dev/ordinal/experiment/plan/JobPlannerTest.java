package dev.ordinal.experiment.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes take two tasks each, one on each GPU. */
class JobPlannerTest {
  private static final NodePool NODES =
      NodePool.of("n%d", Collections.nCopies(3, new NodeShape(2_000, 100, 2, "T4")));
  private static final ResourceRequest REQUEST = new ResourceRequest(1_000, 10, 1, 600, List.of());

  private final ClusterView view = new ClusterView(NODES);
  private final JobPlanner planner = planner(DemoPolicy.FIRST_FIT);

  private JobPlanner planner(DemoPolicy policy) {
    return new JobPlanner(view, policy, new SplittableRandom(1));
  }

  private static List<PendingTask> tasks(int count) {
    return IntStream.range(0, count).mapToObj(i -> new PendingTask("t" + i, REQUEST)).toList();
  }

  private Placement next() {
    return planner.plan(tasks(1), 1, false, _ -> {}).getFirst().preferred();
  }

  @ParameterizedTest
  @EnumSource
  void aPlanFillsTheClusterAndNamesTheRest(DemoPolicy policy) {
    List<PendingTask> misfits = new ArrayList<>();
    List<NodeChoice> plan = planner(policy).plan(tasks(7), 3, false, misfits::add);
    assertThat(plan).hasSize(6);
    assertThat(plan.getFirst().alternatives()).hasSize(3);
    assertThat(misfits).containsExactly(tasks(7).getLast());

    plan.forEach(choice -> view.claim(choice.preferred()));
    assertThat(planner(policy).plan(tasks(1), 3, false, _ -> {})).isEmpty();
  }

  @Test
  void aGangThatDoesNotFitTakesNothing() {
    assertThat(planner.plan(tasks(7), 1, true, _ -> {})).isEmpty();
    assertThat(planner.plan(tasks(6), 1, true, _ -> {})).hasSize(6);
  }

  @Test
  void aPlanSeesClaimsReleasesAndTheChangesOfOthers() {
    Placement first = next();
    view.claim(first);
    assertThat(next().devices()).isEqualTo(DeviceSet.of(List.of(1)));

    view.adjust(first.node(), new NodeResource.Cpu(), -2_000);
    assertThat(next().node()).isEqualTo(NODES.node(1));

    view.adjust(first.node(), new NodeResource.Cpu(), 2_000);
    view.release(first);
    assertThat(next()).isEqualTo(first);
  }

  @Test
  void aViewRefusesToOverbookAndToFreeMoreThanThereIs() {
    Placement first = next();
    assertThatIllegalStateException().isThrownBy(() -> view.release(first));
    view.claim(first);
    assertThatIllegalStateException().isThrownBy(() -> view.claim(first));
  }
}
