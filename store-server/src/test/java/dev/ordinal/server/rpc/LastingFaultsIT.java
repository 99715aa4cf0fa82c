package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.FaultyNetwork.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.server.testing.FaultyNetwork;
import dev.ordinal.server.testing.HeldLog;
import dev.ordinal.server.testing.HeldState;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's subscription, mirror and pool watch on a follower that has a fault for good. */
@Tag("store")
@SuppressWarnings("NullAway.Init") // each test begins by starting its own cluster
class LastingFaultsIT {
  private static final List<Key> NODES = List.of(Key.of("node/"));
  private static final int PACKET_BYTES_MAX = 1_500;

  private final FaultyNetwork network = new FaultyNetwork();
  private final List<HeldLog> logs = Stream.generate(HeldLog::new).limit(3).toList();
  private final List<OrderId> committed = new ArrayList<>();
  private final List<OrderId> delivered = new CopyOnWriteArrayList<>();
  private final CompletableFuture<OrdinalException> unavailable = new CompletableFuture<>();
  @TempDir private Path folder;
  private TestCluster cluster;
  private int leader;
  private int follower;
  private OrdinalClient writer;
  private OrdinalClient reader;
  private Mirror mirror;
  private PoolWatch watch;

  @AfterEach
  void stop() throws IOException {
    logs.forEach(HeldLog::release);
    reader.close();
    writer.close();
    cluster.close();
    network.close();
  }

  @Test
  void streamsLeaveAFollowerThatHasLostItsLinkToTheLeader() throws Exception {
    followAt(network.start(folder));
    network.lose((from, to, _) -> List.of(from, to).containsAll(List.of(leader, follower)));
    assertStreamsAdvance();
  }

  @Test
  void streamsLeaveAFollowerThatHasLostAllItsPeers() throws Exception {
    followAt(network.start(folder));
    network.lose((from, to, _) -> involvesFollower(from, to) && from != CLIENT && to != CLIENT);
    assertStreamsAdvance();
  }

  @Test
  void streamsLeaveAFollowerThatIsBlackHoled() throws Exception {
    followAt(network.start(folder));
    network.lose((from, to, _) -> involvesFollower(from, to));
    assertStreamsAdvance();
  }

  @Test
  void streamsLeaveAFollowerWhoseLargePacketsToClientsAreLost() throws Exception {
    followAt(network.start(folder));
    network.lose((from, to, bytes) -> from == follower && to == CLIENT && bytes > PACKET_BYTES_MAX);
    assertStreamsAdvance();
  }

  @Test
  void streamsLeaveAFollowerWhoseDiskHangs() throws Exception {
    followAt(TestCluster.start(folder, 3, HeldState::applyingApart, node -> logs.get(node - 1)));
    logs.get(follower - 1).hang();
    assertStreamsAdvance();
  }

  @Test
  void streamsLeaveASmallFollowerWhoseDiskHangs() throws Exception {
    followAt(
        TestCluster.start(
            folder, 3, config -> config.withProcessors(2), node -> logs.get(node - 1)));
    logs.get(follower - 1).hang();
    assertStreamsAdvance();
  }

  @Test
  void withoutAMajorityStreamsReportAnErrorAndResumeWhenItIsBack() throws Exception {
    followAt(TestCluster.start(folder, 3));
    List<Integer> others = Stream.of(1, 2, 3).filter(node -> node != follower).toList();
    others.forEach(cluster::stop);

    OrderId next = OrderId.of(committed.getLast().value() + 1_000);
    for (var wait :
        List.of(mirror.awaitOrder(next), watch.awaitOrder(next), mirror.awaitCurrent())) {
      assertThatThrownBy(wait::join).hasCauseInstanceOf(OrdinalException.class);
    }
    assertThat(unavailable.join()).hasMessageStartingWith("no replica has served the subscription");
    assertThat(unavailable.join().kind())
        .as("programs that start wait again after this kind")
        .isEqualTo(OrdinalException.Kind.TIMED_OUT);
    assertThat(mirror.view().size()).as("the last view").isPositive();
    try (OrdinalClient stale = at(follower).allowStaleStreams(true).build()) {
      assertThat(stale.mirror(NODES).awaitLoaded().join().size()).isEqualTo(mirror.view().size());
    }

    others.forEach(cluster::start);
    int _ = cluster.awaitLeader();
    assertStreamsAdvance();
  }

  private boolean involvesFollower(int from, int to) {
    return from == follower || to == follower;
  }

  /** The reader is given one address, so its streams run there. It learns the others. */
  private void followAt(TestCluster started) throws Exception {
    cluster = started;
    leader = cluster.awaitLeader();
    follower = cluster.aFollower();
    writer = at(leader).commitTimeout(Duration.ofMinutes(1)).build();
    reader = at(follower).readTimeout(Duration.ofSeconds(4)).build();
    mirror = reader.mirror(NODES);
    watch = reader.watchPools(NODES);
    reader.subscribe(
        OrderId.NONE,
        NODES,
        new Subscription.Handler() {
          @Override
          public void accept(JournalRecord record) {
            delivered.add(record.order());
          }

          @Override
          public void onUnavailable(OrdinalException cause) {
            unavailable.complete(cause);
          }
        });
    assertStreamsAdvance();
    var _ = reader.admin().membership().list();
  }

  private ClientBuilder at(int node) {
    return OrdinalClient.builder(List.of(cluster.addresses().get(node - 1)));
  }

  private void assertStreamsAdvance() throws Exception {
    Key pool = Key.of("node/" + committed.size());
    Transaction large =
        Transaction.blind()
            .createPool(pool, Amounts.of("cpu", 8))
            .put(Key.of("node/notes"), Value.of("n".repeat(4 * PACKET_BYTES_MAX)))
            .build();
    OrderId order = writer.commit(large).orThrow().order();
    committed.add(order);

    await().until(() -> delivered.contains(order));
    assertThat(delivered).isEqualTo(committed);
    await()
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(mirror.awaitCurrent().get().get(pool)).isPresent();
          assertThat(watch.awaitCurrent().get().pools()).containsKey(pool);
        });
  }
}
