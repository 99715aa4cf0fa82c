package dev.ordinal.manager.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.protocol.AgentStatus;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What an agent of the cluster "other" finds in an engine that it shares. */
class TaskInventoryTest {
  private static final String ARN = "arn:aws:ecs:us-east-1:012345678910:task/";

  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private List<String> unknown(String... leftovers) {
    return TaskInventory.of(
            new AgentStatus(null, List.of(), List.of(leftovers), List.of(), Map.of()),
            new AgentSession.Name("other", "instance"),
            cluster.catalog(),
            new Moment(0))
        .unknown();
  }

  @Test
  void aTaskOfAnotherClusterIsNotUnknownWhateverTheFormOfItsArn() {
    cluster.addInstance(InstanceSpec.of(1_024, 1_024));
    cluster.call("RunTask", Map.of("taskDefinition", cluster.define("app", 100, 100)));
    String id = cluster.tasks().getFirst().id();
    assertThat(unknown(ARN + id, ARN + cluster.name() + "/" + id, ARN + "lost"))
        .containsExactly(ARN + "lost");
  }

  @Test
  void aLabelThatIsNoArnIsIgnored() {
    assertThat(unknown("", "text", ARN, ARN + "//", ARN + "x".repeat(100_000))).isEmpty();
  }
}
