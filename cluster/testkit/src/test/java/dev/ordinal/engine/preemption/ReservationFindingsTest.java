package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Wish;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OrdinalTest
class ReservationFindingsTest {
  private Competition all;

  @BeforeEach
  void start(SimulatedCluster cluster) {
    all = new Competition(cluster);
    cluster.addInstances(1, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(25)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"service:web", "job:web", "scheduler:web"})
  void aPreemptorWaitsForItsVictimsAndOthersLearnItsName(String name) {
    all.cluster().shares().setPreemption(true);
    all.job("low", "c256", 3, 0);
    ask(name);
    assertThat(why(name))
        .contains("It waits for 3 preempted tasks to stop.")
        .doesNotContain("reserved for", "made no room", "3 tasks to stop");
    all.job("late", "c256", 1, 0);
    assertThat(why("late")).contains("Capacity is reserved for " + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"service:web", "job:web", "scheduler:web"})
  void workThatCannotPreemptWaitsForRunningTasks(String name) {
    all.run("c256", ", 'tags': [{'key': 'ordinal:precedence', 'value': '900'}]");
    ask(name);
    all.pass(90);
    assertThat(why(name))
        .contains("It has reserved room, and waits for running tasks to end.")
        .doesNotContain("reserved for", "Preemption");
    all.cluster().shares().setPreemption(true);
    all.pass(3);
    assertThat(why(name)).contains("made no room", "equal or higher precedence", "cluster shares");
  }

  private void ask(String name) {
    switch (name) {
      case "service:web" -> all.service("web", "c1024", "'desiredCount': 1");
      case "job:web" -> all.job("web", "c1024", 1, 9);
      default ->
          all.cluster()
              .schedule(
                  "web", _ -> List.of(Wish.run("w", "c1024", fit -> fit.stream().findFirst())));
    }
    all.pass(3);
  }

  private String why(String name) {
    return all.cluster().call("GetDiagnosis", Map.of("name", name)).path("sentences").toString();
  }
}
