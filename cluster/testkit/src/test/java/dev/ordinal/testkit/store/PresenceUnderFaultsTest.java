package dev.ordinal.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of connected agents become right after an outage, without another call. */
class PresenceUnderFaultsTest {

  @AutoClose private final EventLoop loop = new EventLoop(1);
  private final SimulatedStore store = new SimulatedStore(loop);
  private final SimulatedProcess manager = loop.process("manager");
  private final Presence presence = new Presence(store.client(manager));
  private final ClusterStore clusters = new ClusterStore(store.client(loop.world()));

  @ParameterizedTest
  @ValueSource(ints = {2, 9, 11, 25, 60})
  void afterAnOutageOfSoManySeconds(int seconds) {
    presence.connected("default", "stays", "1");
    presence.connected("default", "leaves", "2");

    store.loseLeader(Duration.ofSeconds(seconds));
    manager.execute(() -> presence.gone("default", "leaves", "2"));
    manager.execute(() -> presence.connected("default", "comes", "3"));
    loop.runUntil(loop.now().plusSeconds(seconds + 6L), IdleSkipping.NEVER);
    assertThat(connected()).containsExactly("stays", "comes");

    loop.runUntil(loop.now().plusSeconds(20), IdleSkipping.NEVER);
    assertThat(connected()).containsExactly("stays", "comes");
    presence.close();
    assertThat(connected()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 9, 25, 60, 120})
  void noneOfSeveralConnectionsStaysAfterSoManySeconds(int seconds) {
    presence.connected("default", "leaves", "1");
    store.loseLeader(Duration.ofSeconds(seconds));
    manager.execute(() -> presence.gone("default", "leaves", "1"));
    manager.execute(() -> {
      presence.connected("default", "leaves", "2");
      presence.gone("default", "leaves", "2");
    });
    loop.runUntil(loop.now().plusSeconds(seconds + 6L), IdleSkipping.NEVER);
    assertThat(connected()).isEmpty();
  }

  private List<String> connected() {
    return List.of("stays", "leaves", "comes").stream()
        .filter(agent -> clusters.current().isConnected("default", agent))
        .toList();
  }
}
