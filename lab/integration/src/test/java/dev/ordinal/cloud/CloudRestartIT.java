package dev.ordinal.cloud;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretStore;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A service in a real Docker engine, while store, manager, scheduler and agent all restart. */
@Tag("long")
@Tag("docker")
class CloudRestartIT {
  private static final Realm REALM = new Realm("us-east-1", "012345678910");

  @TempDir private Path folder;

  @AutoClose private final TestEngine engine = new TestEngine();

  /** Everything but the store. */
  private final class Running implements AutoCloseable {
    private final Http http = new Http();
    private final Manager manager;
    private final EcsClient ecs;
    private final ServiceScheduler scheduler;
    private final Agent agent;

    Running(EmbeddedStore store) {
      manager =
          Manager.start(
              new Manager.Settings(
                  store.addresses(),
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  REALM,
                  Map.of(),
                  Manager.Settings.INSTANCES_MAX,
                  Manager.Settings.STOPPED_KEPT,
                  Optional.of(folder.resolve("key")),
                  Optional.empty(),
                  Optional.empty()));
      ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      scheduler = ServiceScheduler.start(store.addresses(), REALM, ServiceScheduler.Pace.USUAL);
      agent =
          new Agent(
              new ManagerClient(
                  http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port()))),
              LocalMachine.USUAL.in("default", 0, "t2.micro"),
              engine.runtime(ImagePull.NEVER, folder),
              Optional.of(folder.resolve("instance")));
      agent.start();
    }

    /** Waits until the only task that is to run is healthy and meets the condition. */
    JsonNode awaitTask(Predicate<JsonNode> condition) {
      return await()
          .atMost(Duration.ofMinutes(2))
          .until(
              this::tasks,
              tasks ->
                  tasks.size() == 1
                      && tasks.at("/0/healthStatus").asString("").equals("HEALTHY")
                      && condition.test(tasks.path(0)))
          .path(0);
    }

    private JsonNode tasks() {
      JsonNode arns = ecs.call("ListTasks", "{}").path("taskArns");
      return arns.isEmpty()
          ? arns
          : ecs.call("DescribeTasks", "{'tasks': %s}".formatted(arns)).path("tasks");
    }

    @Override
    public void close() {
      agent.close();
      scheduler.close();
      manager.close();
      http.close();
    }
  }

  @Test
  void theTaskRunsOnAndItsSuccessorHasTheSecretAndTheVolume() throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1)) {
      try (OrdinalClient client = OrdinalClient.connect(store.addresses())) {
        var _ = new SecretStore(client).put("word", "open", Keyring.create(folder.resolve("key")));
      }
      JsonNode before;
      try (Running first = new Running(store)) {
        createService(first.ecs);
        before = first.awaitTask(task -> task.path("lastStatus").asString().equals("RUNNING"));
      }
      store.stopReplica(1);
      docker("kill", id(before, 1));
      store.startReplica(1);
      try (Running second = new Running(store)) {
        JsonNode after =
            second.awaitTask(task -> task.at("/containers/1/exitCode").asInt(0) == 137);
        assertThat(after.path("taskArn")).isEqualTo(before.path("taskArn"));
        assertThat(after.at("/containers/0")).isEqualTo(before.at("/containers/0"));

        docker("kill", id(after, 0));
        JsonNode next = second.awaitTask(task -> !id(task, 0).equals(id(after, 0)));
        assertThat(docker("exec", id(next, 0), "cat", "/data/starts"))
            .containsExactly("open", "open");
      }
    }
  }

  private static String id(JsonNode task, int container) {
    return task.path("containers").path(container).path("runtimeId").asString("");
  }

  private void createService(EcsClient ecs) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%1$s', 'networkMode': 'awsvpc', 'memory': '128',
         'volumes': [{'name': '%1$s',
           'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}}],
         'containerDefinitions': [
          {'name': 'web', 'image': '%2$s', 'portMappings': [{'containerPort': 80}],
           'secrets': [{'name': 'WORD', 'valueFrom': 'word'}],
           'mountPoints': [{'sourceVolume': '%1$s', 'containerPath': '/data'}],
           'healthCheck': {'command': ['CMD', 'wget', '-qO-', '127.0.0.1/starts'], 'interval': 5},
           'command': ['sh', '-c', 'echo $WORD >> /data/starts; exec httpd -f -h /data']},
          {'name': 'side', 'image': '%2$s', 'essential': false, 'command': ['sleep', '600']}]}
        """
            .formatted(engine.name(), TestEngine.IMAGE));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'web', 'taskDefinition': '%s', 'desiredCount': 1,
         'networkConfiguration': {'awsvpcConfiguration': {'subnets': ['subnet-1']}}}
        """
            .formatted(engine.name()));
  }
}
