package dev.ordinal.manager.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.directory.Directories;
import dev.ordinal.manager.roles.RoleKeys;
import dev.ordinal.manager.roles.RoleTokens;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What agents hear of a manager, and others of agents, over a real store. */
class AgentSessionIT {
  @TempDir private static Path folder;
  private static TestManager manager;
  private static OrdinalClient client;
  private static ClusterStore store;
  private static Presence presence;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    client = OrdinalClient.connect(manager.storeAddresses());
    store = new ClusterStore(client);
    presence = new Presence(client);
  }

  @AfterAll
  static void stop() {
    presence.close();
    store.close();
    client.close();
    manager.close();
  }

  @Test
  void anAgentHearsSignsOfLifeHoweverOftenItsTasksChange() throws Exception {
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    AgentLink link =
        new AgentLink() {
          @Override
          public void send(String text) {
            heard.add(text);
          }

          @Override
          public void close() {}
        };
    AgentSession session =
        new AgentSession(
            store,
            new AgentRecords(
                store,
                presence,
                new AgentSession.Name("default", "busy"),
                "connection",
                Optional.empty()),
            new AgentSession.Credentials(
                () -> new SecretReader(client, Optional.empty()),
                new RoleTokens(
                    store,
                    new RoleKeys(store, InstantSource.system(), new SecureRandom()),
                    List.of())),
            link,
            Duration.ofMillis(100),
            Directories.on(store));
    Thread serving = Thread.ofVirtual().start(session::run);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          session.anyTaskChanged();
          return heard.size() >= 3;
        });
    session.end();
    serving.join();
    assertThat(heard)
        .containsOnly("{\"type\":\"HeartbeatMessage\",\"message\":{\"healthy\":true}}");
  }

  @Test
  void everyConnectedAgentIsAnnouncedAgainAfterALostLease() {
    List<String> agents = List.of("one", "two", "three");
    agents.forEach(agent -> presence.connected("default", agent, "of " + agent));
    presence.connected("default", "left", "of left");
    presence.gone("default", "left", "of left");
    long lost = manager.endLeases();
    await().until(() -> agents.stream().allMatch(agent -> announcedAt(agent) > lost));
    assertThat(announcedAt("left")).isZero();
  }

  @Test
  void moreAgentsAreAnnouncedThanOneLeaseHasRoomFor() {
    int agents = 4_200;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < agents; i++) {
        String agent = "agent-" + i;
        threads.execute(() -> presence.connected("large", agent, "of " + agent));
      }
    }
    KeyRange large = KeyRange.prefix("ecs/agents/large/");
    assertThat(client.snapshot().scan(large)).hasSize(agents);
  }

  private static long announcedAt(String agent) {
    return client
        .snapshot()
        .get(Key.of("ecs/agents/default/" + agent))
        .map(row -> row.modifiedAt().value())
        .orElse(0L);
  }
}
