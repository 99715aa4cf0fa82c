package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Maps;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.Value;
import dev.ordinal.local.Ports;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.InProcessReplicas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client keeps to the store of its seeds, wherever an address leads. */
class OneStoreIT {
  private static final Key KEY = Key.of("key");
  private static final Duration PATIENCE = Duration.ofHours(1);

  @TempDir private Path folder;

  @Test
  void aLeaderWhoseAddressLeadsToAnotherStoreFailsTheCallAndSaysWhy() {
    List<Integer> ports = Ports.free(8);
    Members staging = Members.onLoopback(ports.subList(0, 4));
    Members listening = Members.onLoopback(ports.subList(4, 8));
    Members advertised =
        new Members(
            Maps.transformEntries(
                listening.byNode(),
                (node, own) -> new NodeAddress(own.peers(), staging.member(node).clients())));
    try (Store other = new Store(staging);
        Store own = new Store(listening, advertised);
        OrdinalClient witness = connect(other.address(1));
        OrdinalClient client = connect(own.address(own.replicas.awaitFollower()))) {
      String leader = other.address(own.replicas.awaitLeader());
      String problem = leader + " leads to the store " + other.id;
      assertThat(client.commit(put("astray")))
          .isInstanceOfSatisfying(
              Outcome.NotAccepted.class,
              refusal ->
                  assertThat(refusal.reason())
                      .contains(
                          problem, "uses the store " + own.id, "resolve the same everywhere"));
      assertThatThrownBy(() -> client.admin().status(leader)).hasMessageContaining(problem);
      assertThat(client.admin().membership().list().toString()).contains(own.id.toString());
      assertThat(witness.snapshot().get(KEY)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void seedsOfTwoStoresDoNotTakeTurns(boolean unary) {
    try (ClientWarnings warnings = new ClientWarnings();
        Store first = new Store();
        Store second = new Store().stopped(); // The first seed to answer decides.
        OrdinalClient witness = connect(second.address(1));
        OrdinalClient client =
            OrdinalClient.builder(List.of(first.address(1), second.address(1)))
                .unary(unary)
                .commitTimeout(PATIENCE)
                .readTimeout(PATIENCE)
                .build()) {
      assertThat(client.commit(put("before"))).isInstanceOf(Outcome.Committed.class);
      second.start(1);
      first.replicas.stop(1);
      var during = client.commitAsync(put("during"));
      warnings.awaitLine(
          "%s leads to the store %s, but this client uses the store %s, which it found at %s"
              .formatted(second.address(1), second.id, first.id, first.address(1)));
      first.start(1);
      assertThat(during.join()).isInstanceOf(Outcome.Committed.class);
      assertThat(witness.snapshot().get(KEY)).isEmpty();
    }
  }

  @Test
  void aStoreThatReplacesItsOwnIsFollowedWithoutTheFormerSession() {
    Members members = Members.onLoopback(Ports.free(2));
    String address = members.member(1).clients().toString();
    try (OrdinalClient client = connect(address)) {
      Mirror mirror;
      Lease lease;
      try (Store _ = new Store(members)) {
        assertThat(client.commit(put("former"))).isInstanceOf(Outcome.Committed.class);
        mirror = client.mirror(List.of(KEY));
        var _ = mirror.awaitCurrent().join();
        lease = client.lease(Duration.ofSeconds(6));
      }
      try (Store _ = new Store(members);
          OrdinalClient other = connect(address)) {
        // These have the session and the sequences that the client would use next.
        assertThat(other.commit(put("other"))).isInstanceOf(Outcome.Committed.class);
        assertThat(other.commit(put("other"))).isInstanceOf(Outcome.Committed.class);
        assertThat(client.queryOutcome(new TransactionId(1, 2)))
            .containsInstanceOf(Outcome.Unknown.class);
        assertThat(client.commit(put("own"))).isInstanceOf(Outcome.Committed.class);
        var row = other.snapshot().get(KEY).orElseThrow();
        assertThat(row.content()).isEqualTo(Value.of("own"));
        await().ignoreExceptions().until(() -> mirror.view().get(KEY).orElseThrow().equals(row));
        assertThat(lease.lost().join()).isNotEmpty();
      }
    }
  }

  private static OrdinalClient connect(String address) {
    return OrdinalClient.builder(List.of(address))
        .commitTimeout(PATIENCE)
        .readTimeout(PATIENCE)
        .build();
  }

  private static Transaction put(String value) {
    return Transaction.blind().put(KEY, Value.of(value)).build();
  }

  private final class Store implements AutoCloseable {
    private final UUID id = UUID.randomUUID();
    private final InProcessReplicas replicas = new InProcessReplicas();
    private final Members listening;
    private final Members advertised;

    Store() {
      this(Members.onLoopback(Ports.free(2)));
    }

    Store(Members members) {
      this(members, members);
    }

    Store(Members listening, Members advertised) {
      this.listening = listening;
      this.advertised = advertised;
      for (int node : advertised.nodes()) {
        Formatting.founder(dir(node), id, node, advertised, Profile.SMALL);
        start(node);
      }
      replicas.awaitFeatures();
    }

    void start(int node) {
      Addressing addressing =
          new Addressing(
              advertised.member(node),
              null,
              listening.member(node).clients(),
              new Addressing.Metrics.Nowhere(),
              List.of(),
              null);
      ServerConfig.Node identity = new ServerConfig.Node(dir(node), node, id);
      ServerConfig config =
          InProcessReplicas.config(identity, addressing, advertised.nodes().size());
      replicas.start(config.withProcessors(2), Stores.DIRECT);
    }

    Store stopped() {
      replicas.stop(1);
      return this;
    }

    String address(int node) {
      return listening.member(node).clients().toString();
    }

    private Path dir(int node) {
      return folder.resolve(id + "-" + node);
    }

    @Override
    public void close() {
      replicas.close();
    }
  }
}
