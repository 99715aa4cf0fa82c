package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.inspect.Summaries;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.terminal.Screen;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listings of more rows than a terminal shows, and than one answer of the API holds. */
class WholeListingsIT {
  private static final int FEW = Summaries.ROWS_DEFAULT + 10;
  private static final int MANY = Summaries.ROWS_MAX + 10;

  private static TestManager manager;
  private static EcsClient ecs;
  private static ClusterVerbs verbs;

  @BeforeAll
  static void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    verbs = new ClusterVerbs("http://127.0.0.1:" + manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'app', 'containerDefinitions': [{'name': 'a', 'image': 'a', 'memory': 8}]}");
  }

  @AfterAll
  static void stop() {
    manager.close();
  }

  private static List<String> onTerminal(String... words) {
    return Screen.runForCaller(200, () -> verbs.out(words)).lines().toList();
  }

  @Test
  void onlyTextOnATerminalHasADefaultLimit() {
    for (int number = 0; number < FEW; number++) {
      ecs.call(
          "CreateService",
          "{'serviceName': 's%d', 'taskDefinition': 'app', 'desiredCount': 0}".formatted(number));
    }

    assertThat(verbs.out("services").lines()).hasSize(1 + FEW);
    assertThat(verbs.out("services", "--limit", "50").lines()).hasSize(1 + 50);
    assertThat(onTerminal("services", "--json")).hasSize(FEW);
    assertThat(onTerminal("services")).hasSize(1 + Summaries.ROWS_DEFAULT);
  }

  @Test
  void aListingBeyondOneAnswerHasEachRowOnceWithItsWholeId() {
    verbs.out("limits", "--waiting-max", Integer.toString(ClusterLimits.WAITING_MAX));
    String ten = "{'taskDefinition': 'app', 'count': 10, 'launchType': 'FARGATE'}";
    for (String arn :
        ecs.call("RunTask", ten).findValuesAsString("taskArn").stream().distinct().toList()) {
      ecs.call("StopTask", "{'task': '%s'}".formatted(arn));
    }
    for (int count = 10; count < MANY; count += 10) {
      ecs.call("RunTask", ten);
    }

    List<String> ids =
        verbs
            .out("tasks", "--all", "--json")
            .lines()
            .map(line -> EcsClient.json(line).path("id").asString())
            .toList();
    assertThat(ids.stream().distinct().count()).isEqualTo(ids.size()).isEqualTo(MANY);
    ClusterVerbs.Result most = verbs.run("tasks", "--all", "--limit", Integer.toString(MANY - 1));
    assertThat(most.out().lines().skip(1).map(line -> line.substring(0, line.indexOf(' '))))
        .isEqualTo(ids.subList(0, MANY - 1));
    assertThat(most.err()).contains("the first 10,009 tasks");
    assertThat(onTerminal("tasks").get(1)).startsWith(ids.getFirst().substring(0, 8) + " ");
  }
}
