package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GangRanksTest {
  @Test
  void theTasksOfASubmittedGangKnowTheirRanksAndMeetAtOneAddress() {
    try (SimulatedCluster cluster = SimulatedCluster.start()) {
      List<Map<String, String>> variables = new ArrayList<>();
      cluster.onContainer(event -> variables.add(event.container().definition().environment()));
      for (String address : List.of("10.0.0.1", "10.0.0.2")) {
        cluster.addInstance(
            InstanceSpec.of(1_024, 1_024).withAttribute("ordinal.address", address));
      }
      cluster.schedule(
          "mine",
          Policy.ofWaiting(
              (_, waiting) -> waiting.stream().map(each -> each.run(Choice.by())).toList()));
      cluster.submit("mine", "train", Submission.of(cluster.define("work", 1_024, 16)).times(2));
      cluster.settle();

      assertThat(variables)
          .map(each -> each.get("ORDINAL_TASK") + "/" + each.get("ORDINAL_TASKS"))
          .containsExactlyInAnyOrder("0/2", "1/2");
      assertThat(
              variables.stream()
                  .map(each ->
                      each.get("ORDINAL_MAIN_ADDRESS") + ":" + each.get("ORDINAL_MAIN_PORT"))
                  .distinct())
          .singleElement()
          .asString()
          .matches("10.0.0.[12]:\\d+");
    }
  }
}
