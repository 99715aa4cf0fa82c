package dev.ordinal.node.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.common.MachineRows;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryIT {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration YEAR = Duration.ofDays(365);
  private static final String PIN = "p".repeat(43);
  private static final Tokens.Terms TERMS =
      new Tokens.Terms(Role.WORKER, "shop", HOUR, Optional.empty(), Optional.empty());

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
        true,
        Optional.empty());
  }

  @Test
  void eachRefusalOfATokenNamesItsCause() {
    Tokens tokens = new Tokens(client, newKey());
    JoinToken token = JoinToken.parse(tokens.create(TERMS, PIN, NOW).text() + "\r\n");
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
    JoinToken real = tokens.create(TERMS, PIN, NOW);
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
    var _ = tokens.create(TERMS, PIN, NOW);
    JoinToken later = tokens.create(TERMS, PIN, NOW.plus(HOUR));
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
            new Machine(
                "w",
                "w",
                Role.WORKER,
                new Endpoints("w", Map.of()),
                "default",
                0,
                false,
                Optional.empty()));
    upgrades.started("a", "0.9.0");
    upgrades.started("b", "0.10.0-SNAPSHOT");
    upgrades.started("c", "0.10.0");
    for (String name : List.of("b", "a", "w")) {
      assertThat(nextUpgrade()).contains(name);
      upgrades.started(name, "0.10.0");
    }
    assertThat(nextUpgrade()).isEmpty();
  }

  @Test
  void theOldestServerSetsTheFeatureLevelUntilItIsRemoved() {
    Upgrades upgrades = new Upgrades(client);
    DirectStore clusters = new DirectStore(client);
    machines.markJoined(machines.add(server("a", "a", "a")));
    Machine idle = machines.add(server("b", "b", "b"));
    upgrades.started("b", "0.9.0");
    upgrades.publish("a");
    assertThatThrownBy(() -> Versions.require(clusters.current(), ClusterLevel.V0_10, "It"))
        .hasMessageContaining("server b has release 0.9.0");

    machines.remove(idle, NOW);
    upgrades.publish("a");
    assertThat(Versions.level(clusters.current())).isEqualTo(ClusterLevel.OWN);
  }

  private Optional<String> nextUpgrade() {
    ReadView view = client.snapshot();
    return Upgrades.next(Machines.all(view), Upgrades.versions(view), 1).map(Machine::name);
  }

  @Test
  void aProfileKeepsItsKeyUntilItExpiresOrIsRevoked() {
    ClusterKey key = newKey();
    Profiles profiles = new Profiles(client);
    String secret = key.secretOf(profiles.create("ann", "", NOW, Optional.of(HOUR), YEAR));
    var _ = profiles.create("ann", "", NOW, Optional.of(Duration.ofHours(2)), YEAR);
    assertThat(key.accessKeys(client.snapshot(), NOW.plus(HOUR))).containsEntry("ann", secret);
    assertThat(key.accessKeys(client.snapshot(), NOW.plus(HOUR).plus(HOUR))).isEmpty();
    profiles.revoke("ann");
    assertThat(key.accessKeys(client.snapshot(), NOW)).isEmpty();
    assertThatThrownBy(() -> profiles.create("ann", "", NOW, Optional.of(HOUR), YEAR))
        .hasMessageContaining("was revoked");
    assertThatThrownBy(() -> profiles.create("server-a", "", NOW, Optional.of(HOUR), YEAR))
        .hasMessageContaining("belong to machines");
  }

  @Test
  void aLimitedTokenCountsMachinesButNeitherRepeatsNorRefusals() {
    Tokens tokens = new Tokens(client, newKey());
    JoinToken token =
        tokens.create(
            new Tokens.Terms(Role.SERVER, "shop", HOUR, Optional.of(2), Optional.empty()),
            PIN,
            NOW);
    Machine first = tokens.admit(token, server("a", "a", "a"));
    assertThatThrownBy(() -> tokens.admit(token, server("b", "b", "a")))
        .hasMessageContaining("is the address of");
    var _ = tokens.admit(token, server("b", "b", "b"));
    assertThat(tokens.admit(token, server("a", "a", "a"))).isEqualTo(first);
    assertThatThrownBy(() -> tokens.admit(token, server("c", "c", "c")))
        .hasMessageContaining("is used up");
    assertThat(tokens.valid(NOW)).isEmpty();
  }

  private static KeyBundle.Keys keys(String id) {
    return new KeyBundle.Keys(id, new CertificateFolder.Authority(id, id), ClusterKey.random());
  }

  private static KeyBundle rotating() {
    return new KeyBundle(
            0, UUID.randomUUID(), keys(""), List.of("old"), Optional.empty(), Optional.empty())
        .adding(keys("next"), Optional.of("new"));
  }

  @Test
  void anAgentKeepsItsSecretUntilItHasTheNewOne() {
    Machine machine = machines.add(server("a", "a", "a"));
    KeyBundle added = rotating();
    KeyBundle used = added.advanced();
    String old = ClusterKey.of(added).agentSecret(Role.SERVER, "a", machine.id());
    String fresh = ClusterKey.of(used).agentSecret(Role.SERVER, "a", machine.id());
    KeyRevisions revisions = new KeyRevisions(client);
    revisions.raiseTo(used);
    revisions.confirm("a", added);
    assertThat(KeyRevisions.lagging(client.snapshot())).containsExactly(machine);
    assertThat(ClusterKey.of(used).accessKeys(client.snapshot(), NOW))
        .containsEntry("agent-a", old);
    revisions.confirm("a", used);
    for (KeyBundle ofServer : List.of(added, used, used.advanced())) {
      assertThat(ClusterKey.of(ofServer).accessKeys(client.snapshot(), NOW))
          .containsEntry("agent-a", fresh);
    }
    assertThat(ClusterKey.of(used).identifies(machine, old)).isTrue();
    assertThat(ClusterKey.of(used.advanced()).identifies(machine, old)).isFalse();
  }

  @Test
  void aKeyOfSecretsDecryptsBeforeItEncryptsAndAfterwards() {
    assertThat(rotating().secretKeys()).containsExactly("old", "new");
    assertThat(rotating().advanced().advanced().secretKeys()).containsExactly("new", "old");
  }

  @Test
  void keysComeInForceOnlyInTurnAndWhenEveryServerHasThem() {
    List<Machine> both =
        List.of(machines.add(server("a", "a", "a")), machines.add(server("b", "b", "b")));
    KeyRevisions revisions = new KeyRevisions(client);
    assertThatThrownBy(() -> revisions.commit(rotating(), both.subList(0, 1)))
        .hasMessageContaining("changed meanwhile");
    revisions.commit(rotating(), both);
    assertThatThrownBy(() -> revisions.commit(rotating(), both))
        .hasMessageContaining("changed meanwhile");
  }

  @Test
  void aRestoredServerTakesItsNameAndNumberButNotTheFormerAdministrator() {
    var _ = machines.add(server("a", "a", "a"));
    var _ = machines.add(server("b", "b", "b"));
    Machine restored = server("b", "new", "c");
    machines.adopt(restored, NOW);
    assertThat(Machines.servers(client.snapshot()))
        .hasSize(2)
        .filteredOn(each -> each.replica() == Machines.FOUNDER)
        .containsExactly(restored);
    assertThat(Administrators.isInherited(client.snapshot(), "b")).isTrue();
    assertThat(Administrators.isInherited(client.snapshot(), "a")).isFalse();
  }

  @Test
  void aRepeatedProfileKeepsItsLifeAlsoAfterItsEnd() {
    Profiles profiles = new Profiles(client);
    assertThat(profiles.create("ann", "", NOW, Optional.empty(), YEAR).expiry())
        .isEqualTo(NOW.plus(YEAR));
    var _ = profiles.create("guest", "", NOW, Optional.of(HOUR), YEAR);
    for (Instant later : List.of(NOW.plusSeconds(60), NOW.plus(YEAR))) {
      assertThat(profiles.create("guest", "", later, Optional.empty(), YEAR).expiry())
          .isEqualTo(later.plus(HOUR));
    }
  }

  @Test
  void aProfileOfAnOlderReleaseIsRenewedAsThatReleaseDid() {
    Instant end = NOW.plus(HOUR);
    Map<String, Object> row = Map.of("name", "guest", "salt", "s", "expiry", end, "revoked", false);
    Rows.update(client, view -> new Rows<>("profile", Object.class).put(view, "guest", row));
    Profiles profiles = new Profiles(client);

    assertThat(profiles.create("guest", "", NOW, Optional.empty(), YEAR).expiry())
        .isEqualTo(NOW.plus(YEAR));
  }

  @Test
  void aReplacedAdministratorLosesItsKeyAndItsRoles() {
    String name = "a".repeat(56);
    var _ = machines.add(server(name, "a", "a"));
    Administrators administrators = new Administrators(client);
    String former = administrators.replace(name);
    String present = administrators.replace(name);
    assertThat(newKey().accessKeys(client.snapshot(), NOW))
        .containsOnlyKeys("agent-" + name, present);
    assertThat(client.admin().access().rules().rules().toString())
        .contains(present)
        .doesNotContain(former);
    assertThat(
            CertificateFolder.open(dir)
                .issue(new CertificateSubject.Client(present), HOUR)
                .getSubjectX500Principal()
                .getName())
        .isEqualTo("CN=" + present);
    assertThat(Administrators.isOf("a", present)).isFalse();
  }

  private PoolMachine record(PoolMachine machine) {
    Rows.update(
        client,
        view -> view.put(MachinePoolRows.MACHINES.key(machine.name()), Documents.write(machine)));
    return machine;
  }

  private static PoolMachine booting(int id) {
    MachinePool pool =
        new MachinePool(
            "Spot_1", "shop", 0, 2, new MachinePool.Size(1, 1, 0, true, new TreeMap<>()), 60, 60);
    return PoolMachine.booting(pool, id, new Moment(0));
  }

  @Test
  void theTokenOfAPoolAdmitsOnlyItsMachineAndEndsWithTheRecord() {
    Tokens tokens = new Tokens(client, newKey());
    PoolMachine own = record(booting(1));
    PoolMachine other = record(booting(2));
    JoinToken token = tokens.createFor(own, PIN, NOW);

    assertThat(tokens.poolMachine(token, Role.WORKER, "spot-1-00000001", NOW)).contains(own);
    assertThat(tokens.poolMachine(token, Role.WORKER, other.name(), NOW)).isEmpty();
    assertThatThrownBy(() -> tokens.check(token, Role.WORKER, NOW))
        .hasMessageContaining("for another machine");
    assertThatThrownBy(() -> tokens.poolMachine(token, Role.SERVER, own.name(), NOW))
        .hasMessageContaining("makes no server");

    Rows.update(client, view -> view.deleteRange(MachinePoolRows.MACHINES.range()));
    assertThatThrownBy(() -> tokens.poolMachine(token, Role.WORKER, own.name(), NOW))
        .hasMessageContaining("its pool has deleted");
  }

  @Test
  void theTokenOfAMachineThatHasConnectedOnlyRepeatsItsJoin() {
    Tokens tokens = new Tokens(client, newKey());
    PoolMachine own = record(booting(3).joined("instance", new Moment(0)));
    JoinToken token = tokens.createFor(own, PIN, NOW);
    Machine worker = machines.add(server(own.name(), "key", "10.0.0.1"));
    assertThat(tokens.poolMachine(token, Role.WORKER, own.name(), NOW)).contains(own);

    machines.remove(worker, NOW);
    assertThatThrownBy(() -> tokens.poolMachine(token, Role.WORKER, own.name(), NOW))
        .hasMessageContaining("is used up");
  }

  @Test
  void aForgedMachineOfAPoolRevivesNoRevokedToken() {
    Tokens tokens = new Tokens(client, newKey());
    JoinToken token = tokens.create(TERMS, PIN, NOW);
    tokens.revoke(token.id());
    PoolMachine forged = record(booting(Integer.parseUnsignedInt(token.id(), 16)));

    assertThat(tokens.poolMachine(token, Role.WORKER, forged.name(), NOW)).isEmpty();
  }
}
