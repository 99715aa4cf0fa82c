package dev.ordinal.node.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.common.MachineRows;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String PIN = "p".repeat(43);

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  @TempDir private Path dir;
  private final OrdinalClient client = STORE.client();
  private final Machines machines = new Machines(client);

  @BeforeEach
  void empty() {
    Rows.update(client, view -> view.deleteRange(KeyRange.prefix(MachineRows.PREFIX)));
  }

  private ClusterKey newKey() {
    NodeFolder folder = new NodeFolder(dir);
    PrivateFiles.write(folder.clusterKey(), ClusterKey.random());
    return ClusterKey.of(folder);
  }

  private static Machine server(String name, String key, String host) {
    return new Machine(
        name,
        Machine.idOf(key),
        Role.SERVER,
        new Endpoints(host, Map.of(Port.JOIN, 9)),
        "default",
        1,
        true);
  }

  @Test
  void eachRefusalOfATokenNamesItsCause() {
    Tokens tokens = new Tokens(client, newKey());
    JoinToken token =
        JoinToken.parse(tokens.create(Role.WORKER, "shop", PIN, NOW, HOUR).text() + "\r\n");
    assertThat(tokens.check(token, Role.WORKER, NOW).cluster()).isEqualTo("shop");
    assertThatThrownBy(() -> tokens.check(token, Role.SERVER, NOW))
        .hasMessageContaining("makes no server");
    assertThatThrownBy(() -> tokens.check(token, Role.WORKER, NOW.plus(HOUR)))
        .hasMessageContaining("expired at 2030-01-01T01:00:00Z");
    assertThatThrownBy(() -> new Tokens(client, newKey()).check(token, Role.WORKER, NOW))
        .hasMessageContaining("is wrong");
    tokens.revoke(token.id());
    assertThatThrownBy(() -> tokens.check(token, Role.WORKER, NOW))
        .hasMessageContaining("was revoked")
        .hasMessageNotContaining(token.secret());
  }

  @Test
  void theHolderOfATokenCannotChangeItsRoleOrExpiry() {
    Tokens tokens = new Tokens(client, newKey());
    JoinToken real = tokens.create(Role.WORKER, "shop", PIN, NOW, HOUR);
    for (JoinToken forged :
        List.of(
            new JoinToken(Role.SERVER, real.id(), real.expiry(), PIN, real.secret()),
            new JoinToken(Role.WORKER, real.id(), real.expiry().plus(HOUR), PIN, real.secret()))) {
      assertThatThrownBy(() -> tokens.check(forged, forged.role(), NOW))
          .hasMessageContaining("is wrong");
    }
  }

  @Test
  void aNewTokenDeletesTheExpiredOnes() {
    Tokens tokens = new Tokens(client, newKey());
    var _ = tokens.create(Role.WORKER, "shop", PIN, NOW, HOUR);
    JoinToken later = tokens.create(Role.WORKER, "shop", PIN, NOW.plus(HOUR), HOUR);
    assertThat(tokens.valid(NOW)).extracting(Tokens.Entry::id).containsExactly(later.id());
  }

  @Test
  void onlyTheSameMachineCanRepeatAJoin() {
    Machine first = machines.add(server("a", "key", "127.0.0.2"));
    assertThat(machines.add(server("a", "key", "127.0.0.2"))).isEqualTo(first);
    assertThatThrownBy(() -> machines.add(server("a", "other", "127.0.0.2")))
        .hasMessageContaining("the name a belongs to a server");
    assertThatThrownBy(() -> machines.add(server("b", "other", "127.0.0.2")))
        .hasMessageContaining("is the address of server a");
  }

  @Test
  void aLaterMachineOfTheSameNameSharesNoNumberAndNoSecret() {
    ClusterKey key = newKey();
    Machine first = machines.add(server("a", "key", "127.0.0.2"));
    Map<String, String> before = key.accessKeys(client.snapshot(), NOW);
    machines.remove(first, NOW);
    Machine second = machines.add(server("a", "other", "127.0.0.2"));
    machines.markJoined(first);
    machines.remove(first, NOW);
    assertThat(Machines.all(client.snapshot())).containsExactly(second);
    assertThat(second.replica()).isEqualTo(2);
    assertThat(key.accessKeys(client.snapshot(), NOW).values())
        .hasSize(2)
        .doesNotContainAnyElementsOf(before.values());
  }

  @Test
  void onlyARemovalLeavesATombstoneAndOnlyForThatMachine() {
    ClusterKey key = newKey();
    Machine lost = machines.add(server("a", "key", "127.0.0.2"));
    empty();
    Machine removed = machines.add(server("a", "other", "127.0.0.2"));
    machines.remove(removed, NOW);

    assertThat(
            Tombstone.find(
                client.snapshot(), key, "a", key.agentSecret(Role.SERVER, "a", lost.id())))
        .isEmpty();
    assertThat(
            Tombstone.find(
                client.snapshot(), key, "a", key.agentSecret(Role.SERVER, "a", removed.id())))
        .contains(new Tombstone(removed, NOW));
  }

  @Test
  void oneServerHasTheTurnUntilItHasStartedAgain() {
    Upgrades upgrades = new Upgrades(client);
    assertThat(upgrades.takeTurn("a")).isEqualTo("a");
    upgrades.started("c", "1.0");
    assertThat(upgrades.takeTurn("b")).isEqualTo("a");
    upgrades.started("a", "1.0");
    assertThat(upgrades.takeTurn("b")).isEqualTo("b");
  }

  @Test
  void followersAreUpgradedFirstAndWorkersLast() {
    Upgrades upgrades = new Upgrades(client);
    List.of("a", "b", "c").forEach(name -> machines.add(server(name, name, name)));
    var _ =
        machines.add(
            new Machine("w", "w", Role.WORKER, new Endpoints("w", Map.of()), "default", 0, false));
    upgrades.started("a", "0.9.0");
    upgrades.started("b", "0.10.0-SNAPSHOT");
    upgrades.started("c", "0.10.0");
    for (String name : List.of("b", "a", "w")) {
      assertThat(nextUpgrade()).contains(name);
      upgrades.started(name, "0.10.0");
    }
    assertThat(nextUpgrade()).isEmpty();
  }

  private Optional<String> nextUpgrade() {
    ReadView view = client.snapshot();
    return Upgrades.next(Machines.all(view), Upgrades.versions(view), 1).map(Machine::name);
  }

  @Test
  void aProfileKeepsItsKeyUntilItExpiresOrIsRevoked() {
    ClusterKey key = newKey();
    Profiles profiles = new Profiles(client);
    String secret = key.secretOf(profiles.create("ann", NOW, HOUR));
    var _ = profiles.create("ann", NOW, Duration.ofHours(2));
    assertThat(key.accessKeys(client.snapshot(), NOW.plus(HOUR))).containsEntry("ann", secret);
    assertThat(key.accessKeys(client.snapshot(), NOW.plus(HOUR).plus(HOUR))).isEmpty();
    profiles.revoke("ann");
    assertThat(key.accessKeys(client.snapshot(), NOW)).isEmpty();
    assertThatThrownBy(() -> profiles.create("ann", NOW, HOUR)).hasMessageContaining("was revoked");
    assertThatThrownBy(() -> profiles.create("server-a", NOW, HOUR))
        .hasMessageContaining("belong to machines");
  }
}
