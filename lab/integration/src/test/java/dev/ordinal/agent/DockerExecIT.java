package dev.ordinal.agent;

import static dev.ordinal.agent.testing.OneInstance.shell;
import static dev.ordinal.agent.testing.OneInstance.until;
import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.testing.EcsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Commands, metadata and names of containers in a real Docker engine. */
@Tag("docker")
class DockerExecIT extends ExecContract {
  private TestEngine engine;
  private OneInstance cluster;
  private String task;

  @BeforeAll
  void start(@TempDir Path folder) {
    engine = new TestEngine();
    cluster = new OneInstance(folder, () -> engine.runtime(ImagePull.NEVER, folder));
    task = run("bridge", CONTAINERS);
  }

  private String run(String mode, String containers) {
    return cluster.run(
        "{'family': '%s', 'networkMode': '%s', 'containerDefinitions': %s}"
            .formatted(engine.name(), mode, containers.formatted(TestEngine.IMAGE)));
  }

  @AfterAll
  void close() {
    if (cluster != null) {
      cluster.close();
      engine.close();
    }
  }

  @Override
  OneInstance cluster() {
    return cluster;
  }

  @Override
  String task() {
    return task;
  }

  private JsonNode metadata(String of, String path) throws Exception {
    OneInstance.Result result =
        cluster.exec(of, "app", "wget -qO- $ECS_CONTAINER_METADATA_URI_V4" + path);
    assertThat(result.errors()).isEmpty();
    return EcsClient.json(result.output());
  }

  @Test
  void aContainerReadsItsLabelsAddressAndStatistics() throws Exception {
    JsonNode own = metadata(task, "");
    assertThat(
            List.of(
                "cluster",
                "task-arn",
                "task-definition-family",
                "task-definition-version",
                "container-name"))
        .map(label -> own.at("/Labels/com.amazonaws.ecs." + label).asString())
        .containsExactly("default", task, engine.name(), "1", "app");
    assertThat(own.at("/Labels/ordinal.agent-folder").asString()).startsWith("/");
    assertThat(own.at("/Networks/0/IPv4Addresses/0").asString())
        .isEqualTo(cluster.exec(task, "app", "hostname -i").output().strip());
    assertThat(
            metadata(task, "/task/stats")
                .path(own.path("DockerId").asString())
                .at("/memory_stats/limit")
                .asLong())
        .isEqualTo(64 << 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "awsvpc"})
  void metadataAndAliasesWorkInASharedNetworkNamespace(String mode) throws Exception {
    String own =
        run(
            mode,
            """
            [{'name': 'app', 'image': '%s', 'memory': 64, 'command': ['sleep', '600'],
              'dockerLabels': {'ordinal.network-aliases': 'web'}}]
            """);
    assertThat(metadata(own, "/task").at("/Containers/0/Networks/0/NetworkMode").asString())
        .isEqualTo(mode);
    assertThat(cluster.describe(own).path("attributes").toString()).doesNotContain("dockerLabels");
    assertThat(cluster.exec(own, "app", "cat /etc/hosts").output()).contains("127.0.0.1\tweb");
  }

  @Test
  void theNextAgentServesTheSameUriAndNoCommandOutlivesAnAgent() throws Exception {
    String served = mark();
    String orphan = mark();
    String id = metadata(task, "").path("DockerId").asString();
    // As an agent leaves it that was killed.
    docker("exec", "-d", "-e", "ORDINAL_EXEC_SESSION=" + id + "/lost", id, "sleep", orphan);
    try (ExecSession _ = cluster.start(shell(task, "app", "sleep " + served))) {
      until(() -> sleepers(served) == 1 && sleepers(orphan) == 1);
      cluster.restartAgent();
      until(() -> sleepers(served) == 0 && sleepers(orphan) == 0);
    }
    until(this::isAdopted);
    assertThat(metadata(task, "").path("DockerId").asString()).isEqualTo(id);
  }

  private boolean isAdopted() throws InterruptedException {
    try {
      return cluster.exec(task, "side", "true").code() == 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  @Test
  void containersFindThoseOfTheirOwnTaskByNameInBothDirections() throws Exception {
    String containers =
        """
        [{'name': 'app', 'image': '%1$s', 'memory': 64, 'command': ['sleep', '600'],
          'links': ['db:linked'], 'portMappings': [{'containerPort': 80}],
          'dockerLabels': {'ordinal.network-aliases': 'app,web',
                           'ordinal.host-addresses': '80/tcp=127.0.0.1'}},
         {'name': 'db', 'image': '%1$s', 'memory': 64, 'command': ['sleep', '600'],
          'dockerLabels': {'ordinal.network-aliases': 'database'}}]
        """;
    for (String own : List.of(run("bridge", containers), run("bridge", containers))) {
      String app = cluster.exec(own, "app", "hostname -i").output();
      String db = cluster.exec(own, "db", "hostname -i").output();
      assertThat(resolve(own, "app", "db database linked web")).isEqualTo(db + db + db + app);
      assertThat(resolve(own, "db", "app web db")).isEqualTo(app + app + db);
      assertThat(cluster.describe(own).at("/containers/0/networkBindings/0/bindIP").asString())
          .isEqualTo("127.0.0.1");
    }
  }

  private String resolve(String of, String container, String names) throws Exception {
    String script =
        "for name in "
            + names
            + "; do ping -4 -c 1 $name | head -n 1 | tr '()' '\\n\\n' | sed -n 2p; done";
    return cluster.exec(of, container, script).output();
  }
}
