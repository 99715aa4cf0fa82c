package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.Receiver;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Events that are posted to a receiver, by managers that come and go over a real store. */
class WebhookIT {
  @TempDir private static Path folder;
  private static TestManager store;

  private final Receiver receiver = Receiver.start();

  /** Each test has managers of its own. */
  @BeforeAll
  static void start() {
    store = TestManager.start(folder);
    new EcsClient(store.port()).call("CreateCluster", "{}");
    store.stopManager();
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @AfterEach
  void close() {
    receiver.close();
  }

  private String wanted(String more) {
    return "{'url': '%s', 'secret': '%s', 'format': 'cloudevents'%s}"
        .formatted(receiver.url(), Receiver.SECRET, more);
  }

  private static String register(EcsClient ecs) {
    return ecs.call(
            "RegisterContainerInstance",
            "{'totalResources': [{'name': 'CPU', 'integerValue': 1024}]}")
        .path("containerInstance")
        .path("containerInstanceArn")
        .asString();
  }

  /** Each changes the instance, which is an event. */
  private static void change(EcsClient ecs, String instance, int from, int until) {
    for (int i = from; i < until; i++) {
      ecs.call(
          "PutAttributes",
          "{'attributes': [{'name': 'turn', 'value': '%d', 'targetId': '%s'}]}"
              .formatted(i, instance));
    }
  }

  @Test
  void aReceiverHearsEverythingInOrderWhoeverTellsIt() throws Exception {
    Manager first = store.another();
    EcsClient ecs = new EcsClient(first.port());
    receiver.setAway(true);
    long begin = ecs.ask("PUT", "/webhooks/audit", wanted("")).path("after").asLong();
    String instance = register(ecs);
    await().until(() -> receiver.refused() > 1);
    assertThat(ecs.ask("GET", "/webhooks/audit", "").path("trouble").path("why").asString())
        .isEqualTo("it answers with status 503");
    receiver.setAway(false);
    change(ecs, instance, 0, 10);
    await().until(() -> receiver.events().size() > 10);

    receiver.setAway(true);
    int refused = receiver.refused();
    change(ecs, instance, 10, 20);
    await().until(() -> receiver.refused() > refused);
    try (Manager next = store.another()) {
      first.close();
      receiver.setAway(false);
      EcsClient there = new EcsClient(next.port());
      change(there, instance, 20, 30);
      List<String> happened = events(there, begin, 31);
      await().until(() -> told().size() >= happened.size());
      assertThat(told()).isEqualTo(happened);

      long last = Long.parseLong(receiver.events().getLast().path("sequence").asString());
      await().until(() -> there.ask("GET", "/webhooks/audit", "").path("after").asLong() >= last);
      assertThat(there.ask("DELETE", "/webhooks/audit", "").has("trouble")).isFalse();
    }
  }

  /** What it was told, without what it was told again. */
  private List<String> told() {
    return receiver.events().stream().map(event -> event.path("id").asString()).distinct().toList();
  }

  private static List<String> events(EcsClient ecs, long after, int count) throws Exception {
    try (Stream<String> lines = ecs.events("after=" + after)) {
      return lines
          .limit(count)
          .map(EcsClient::json)
          .map(event -> event.path("id").asString())
          .toList();
    }
  }

  @Test
  void aManagerThatLosesItsTurnUnawaresLeavesNothingOut() throws Exception {
    try (Manager one = store.another();
        Manager other = store.another()) {
      EcsClient ecs = new EcsClient(one.port());
      long begin = ecs.ask("PUT", "/webhooks/both", wanted("")).path("after").asLong();
      String instance = register(ecs);
      await().until(() -> !receiver.events().isEmpty());
      long _ = store.endLeases();
      change(new EcsClient(other.port()), instance, 0, 20);
      List<String> happened = events(ecs, begin, 21);
      await().until(() -> told().size() >= happened.size());
      assertThat(told()).isEqualTo(happened);
      JsonNode _ = ecs.ask("DELETE", "/webhooks/both", "");
    }
  }

  @Test
  void whatTheStoreNoLongerHasIsNamedAsAGap() {
    try (Manager manager = store.another();
        OrdinalClient client = OrdinalClient.connect(store.storeAddresses())) {
      EcsClient ecs = new EcsClient(manager.port());
      register(ecs);
      OrderId last = client.snapshot().order();
      long floor = client.admin().retention().moveFloor(last).range().floor().value();
      String kept = register(ecs);
      ecs.ask("PUT", "/webhooks/late", wanted(", 'after': 1"));
      await().until(() -> !receiver.events().isEmpty());
      assertThat(receiver.events().getFirst().path("subject").asString()).isEqualTo(kept);
      assertThat(ecs.ask("DELETE", "/webhooks/late", "").path("gap").toString())
          .isEqualTo("{\"after\":1,\"through\":%d}".formatted(floor));
    }
  }
}
