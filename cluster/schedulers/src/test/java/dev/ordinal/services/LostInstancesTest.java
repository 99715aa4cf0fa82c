package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.InstanceRoster;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.services.plan.Health;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LostInstancesTest {
  private final LostInstances lost = new LostInstances();

  private static InstanceState instance(String id, boolean agentConnected) {
    ContainerInstance instance =
        new ContainerInstance(
            "arn:aws:ecs:r:1:container-instance/" + id,
            null,
            ContainerInstance.Status.ACTIVE,
            null,
            List.of(),
            List.of(),
            new Moment(0),
            null,
            null);
    return new InstanceState(
        "default",
        id,
        instance,
        1,
        agentConnected,
        new Free(0, 0, new TreeSet<>()),
        List.of(),
        List.of());
  }

  /** Whose tasks are missed where two instances are so. */
  private SortedSet<String> givenUp(int seconds, boolean firstConnected, boolean secondConnected) {
    return lost.situation(
            "default",
            InstanceRoster.of(
                List.of(instance("a", firstConnected), instance("b", secondConnected))),
            new Health(new Moment(seconds * 1_000L), Health.HEALTHY_AFTER))
        .givenUp();
  }

  @Test
  void anInstanceIsGivenUpAfterAMinuteWithoutItsAgent() {
    assertThat(givenUp(0, true, false)).isEmpty();
    assertThat(givenUp(60, true, false)).isEmpty();
    assertThat(givenUp(61, true, false)).containsExactly("b");
    assertThat(givenUp(62, true, true)).isEmpty();
  }

  @Test
  void noneIsGivenUpWhileTheManagerIsAway() {
    assertThat(givenUp(0, false, false)).isEmpty();
    assertThat(givenUp(600, false, false)).isEmpty();
    assertThat(givenUp(601, true, false)).as("the other comes back, too").isEmpty();
    assertThat(givenUp(662, true, false)).containsExactly("b");
  }
}
