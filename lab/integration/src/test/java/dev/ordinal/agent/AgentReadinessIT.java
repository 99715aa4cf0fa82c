package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.testing.OneInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentReadinessIT {
  private final Path tasks;
  @AutoClose private final OneInstance cluster;

  AgentReadinessIT(@TempDir Path folder) throws IOException {
    this.tasks = Files.createDirectory(folder.resolve("tasks"));
    this.cluster = new OneInstance(folder, () -> new ProcessRuntime(tasks, Duration.ZERO));
    awaitNoProblem();
  }

  private void awaitNoProblem() {
    await().until(cluster.agent()::problem, Optional::isEmpty);
  }

  private void awaitProblem(String text) {
    await().until(() -> cluster.agent().problem().orElse(""), why -> why.contains(text));
  }

  @Test
  void anAgentThatStartsNothingKnowsOfItsQuarantine() throws IOException {
    // No task can make its folder in a file.
    Files.move(tasks, tasks.resolveSibling("former"));
    Files.createFile(tasks);
    cluster
        .ecs()
        .call(
            "RegisterTaskDefinition",
            """
            {'family': 'work', 'containerDefinitions':
              [{'name': 'c', 'image': 'any', 'memory': 16, 'command': ['true']}]}
            """);
    for (int i = 0; i < 3; i++) {
      cluster.awaitStatus(cluster.ecs().run("{'taskDefinition': 'work'}"), "STOPPED");
    }

    await().until(cluster.agent()::exclusion, Optional.of("in quarantine")::equals);
    assertThat(cluster.agent().problem()).isEmpty();
  }

  @Test
  void anAgentKnowsThatItDrainsIsDeregisteredOrHasNoManager() {
    String instance =
        cluster
            .ecs()
            .call("ListContainerInstances", "{}")
            .at("/containerInstanceArns/0")
            .asString();
    assertThat(cluster.agent().exclusion()).isEmpty();
    cluster
        .ecs()
        .call(
            "UpdateContainerInstancesState",
            "{'containerInstances': ['%s'], 'status': 'DRAINING'}".formatted(instance));
    await().until(cluster.agent()::exclusion, Optional.of("draining")::equals);

    cluster
        .ecs()
        .call("DeregisterContainerInstance", "{'containerInstance': '%s'}".formatted(instance));
    awaitProblem("deregistered");
    cluster.restartAgent();
    awaitNoProblem();

    cluster.manager().stopManager();
    awaitProblem("connected to no manager");
  }
}
