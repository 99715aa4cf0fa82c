package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretStore;
import dev.ordinal.manager.testing.EcsClient;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class CloudIT {
  @TempDir private Path folder;

  @Test
  void aReadyInstanceOfTheGivenSizeRunsATaskWithItsSecret() throws Exception {
    Path key = folder.resolve("key");
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Cloud cloud = new Cloud(store.addresses(), 0, 0, Optional.of(key))) {
      var _ = new SecretStore(client).put("code", "42", Keyring.create(key));
      EcsClient ecs = new EcsClient(URI.create(cloud.endpoint()).getPort());
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'large', 'containerDefinitions': [
            {'name': 'main', 'image': 'any', 'cpu': 4096, 'memory': 8192,
             'secrets': [{'name': 'CODE', 'valueFrom': 'code'}],
             'command': ['sh', '-c', 'exit $CODE']}]}
          """);
      cloud.add("t2.micro", new LocalMachine(4_096, 8_192), folder, Optional.empty());
      cloud.awaitReady();

      JsonNode started = ecs.call("RunTask", "{'taskDefinition': 'large'}");
      assertThat(started.path("tasks")).as(started.toString()).hasSize(1);
      String task = "{'tasks': [%s]}".formatted(started.at("/tasks/0/taskArn"));
      JsonNode code =
          await()
              .atMost(Duration.ofMinutes(2))
              .until(
                  () -> ecs.call("DescribeTasks", task).at("/tasks/0/containers/0/exitCode"),
                  JsonNode::isInt);
      assertThat(code.asInt()).isEqualTo(42);

      String instance =
          "{'containerInstances': [%s]}".formatted(started.at("/tasks/0/containerInstanceArn"));
      JsonNode size =
          ecs.call("DescribeContainerInstances", instance)
              .at("/containerInstances/0/registeredResources");
      assertThat(size.valueStream().limit(2).map(each -> each.path("integerValue").asInt()))
          .containsExactly(4_096, 8_192);
    }
  }

  @Test
  void schedulersOnOneMirrorCommitAndCountUnderTheirOwnNames() throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1);
        Cloud cloud = new Cloud(store.addresses(), 0, 0, Optional.empty());
        ClusterStore clusters = ClusterStore.connect(store.addresses(), "test")) {
      cloud.add("t2.micro", LocalMachine.USUAL, folder, Optional.empty());
      cloud.awaitReady();
      EcsClient ecs = new EcsClient(URI.create(cloud.endpoint()).getPort());
      ecs.call(
          "RegisterTaskDefinition",
          "{'family': 'a', 'containerDefinitions': [{'name': 'a', 'image': 'any', 'memory': 8}]}");
      ecs.call("RunTask", "{'taskDefinition': 'a'}");
      assertThat(committers(clusters)).isEmpty();
      ecs.call("CreateService", "{'serviceName': 'a', 'taskDefinition': 'a', 'desiredCount': 2}");

      await()
          .untilAsserted(() ->
              assertThat(clusters.latest().schedulers())
                  .extracting(each -> each.tasks().placed())
                  .containsExactlyInAnyOrder(2L, 0L, 0L));
      assertThat(committers(clusters)).containsOnly(Service.SCHEDULER);
    }
  }

  private static List<String> committers(ClusterStore clusters) {
    List<String> names = new ArrayList<>();
    clusters
        .client()
        .admin()
        .read(
            new JournalRange(OrderId.NONE, OrderId.of(clusters.current().order()), List.of()),
            Duration.ofMinutes(1),
            record ->
                Optional.ofNullable(record.labels().get(ClusterStore.SCHEDULER_LABEL))
                    .ifPresent(names::add));
    return names;
  }

  @Test
  void aProgramThatLeavesASharedMirrorTakesOnlyItsListenersAlong() throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        ClusterStore clusters = ClusterStore.connect(store.addresses(), "test")) {
      AtomicInteger events = new AtomicInteger();
      try (ClusterStore shared = clusters.share()) {
        shared.listen(events::incrementAndGet);
      }
      new Cloud(store.addresses(), 0, 0, Optional.empty()).close();

      assertThat(clusters.current().clusters()).hasSize(1);
      assertThat(events).as("only the first load").hasValue(1);
    }
  }

  @Test
  void twoCommandsLeadFromACrashingServiceToTheLineThatSaysWhy() throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder.resolve("store"), 1);
        Cloud cloud = new Cloud(store.addresses(), 0, 0, Optional.empty())) {
      cloud.add("t2.micro", LocalMachine.USUAL, folder, Optional.empty());
      cloud.awaitReady();
      Path script = folder.resolve("crash.sh");
      Files.writeString(script, "printf 'old\\n\\033[2J\\377\\tno DATABASE_URL\\n'; exit 3");
      EcsClient ecs = new EcsClient(URI.create(cloud.endpoint()).getPort());
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'shop', 'containerDefinitions': [
            {'name': 'app', 'image': 'any', 'memory': 8, 'command': ['sh', '%s']}]}
          """
              .formatted(script));
      ecs.call(
          "CreateService", "{'serviceName': 'shop', 'taskDefinition': 'shop', 'desiredCount': 1}");
      ClusterVerbs verbs = new ClusterVerbs(cloud.endpoint());

      await().atMost(Duration.ofMinutes(2)).until(() -> verbs.out("services").contains("crashed"));

      assertThat(verbs.out("why", "shop", "--tail", "1"))
          .contains("Container app exited with code 3.")
          .endsWith(":\n  \\x1b[2J\ufffd    no DATABASE_URL\n");
    }
  }
}
