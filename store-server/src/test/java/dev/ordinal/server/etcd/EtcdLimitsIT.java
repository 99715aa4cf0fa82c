package dev.ordinal.server.etcd;

import static dev.ordinal.server.etcd.Etcd.op;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import com.google.protobuf.util.JsonFormat;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The limits of etcd's API that take much data or real time to reach. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("etcd")
class EtcdLimitsIT {
  private static final String LARGE = "x".repeat(1_400_000);

  private TestCluster cluster;
  private int follower;
  private ManagedChannel etcd;

  @BeforeAll
  void start(@TempDir Path dir) {
    UnaryOperator<ServerConfig> withEtcd = TestCluster.withEtcd();
    cluster = TestCluster.start(dir, 2, usual -> limited(withEtcd.apply(usual)));
    follower = cluster.aFollower();
    etcd = cluster.etcdChannel(follower);
  }

  private static ServerConfig limited(ServerConfig usual) {
    EtcdSettings port = Objects.requireNonNull(usual.etcd());
    return usual.withEtcd(
        new EtcdSettings(port.listen(), null, port.txnOpsMax(), 48, port.version(), false));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aRangeOfMoreThanOnePageIsReadAndDeletedAtOnce() {
    Etcd.fill(etcd, "many", 4_200);
    RangeRequest.Builder all = Etcd.under("many");
    TxnRequest putAndList =
        TxnRequest.newBuilder()
            .addSuccess(op(Etcd.putOf("many/04150x", "new")))
            .addSuccess(RequestOp.newBuilder().setRequestRange(all))
            .build();

    RangeResponse listed = Etcd.kv(etcd).txn(putAndList).getResponses(1).getResponseRange();

    assertThat(listed.getKvsList()).hasSize(4_201);
    assertThat(listed.getKvsList()).isEqualTo(Etcd.kv(etcd).range(all.build()).getKvsList());
    assertThat(Etcd.kv(etcd).deleteRange(Etcd.deletionUnder("many").build()).getDeleted())
        .isEqualTo(4_201);
  }

  @Test
  void moreThanTheSendBuffersHoldIsReadWatchedAndDeleted() {
    IntStream.range(0, 28).forEach(i -> Etcd.put(etcd, "large/" + i, LARGE + i));
    List<KeyValue> all = Etcd.kv(etcd).range(Etcd.under("large").build()).getKvsList();
    assertThat(all.size()).isEqualTo(28);
    RangeRequest backwards =
        Etcd.under("large").setSortOrder(RangeRequest.SortOrder.DESCEND).build();
    assertSame(Etcd.kv(etcd).range(backwards).getKvsList(), all.reversed());
    RangeRequest page = Etcd.under("large").setLimit(13).build();
    assertThat(Stream.generate(() -> KVGrpc.newFutureStub(etcd).range(page)).limit(4).toList())
        .allSatisfy(each -> assertSame(each.get().getKvsList(), all.subList(0, 13)));

    try (Watching watch = new Watching(etcd)) {
      watch.create(Watching.under("large").setPrevKv(true));
      DeleteRangeRequest deletion = Etcd.deletionUnder("large").setPrevKv(true).build();
      assertSame(Etcd.kv(etcd).deleteRange(deletion).getPrevKvsList(), all);
      Etcd.put(etcd, "large/later", "");

      assertSame(Lists.transform(watch.next().getEventsList(), Event::getPrevKv), all);
      assertThat(watch.next().getEventsCount()).isOne();
    }
  }

  /** A failure must not print megabytes. */
  private static void assertSame(Object found, Object expected) {
    assertThat(found.equals(expected)).as("the same keys and values").isTrue();
  }

  private TxnRequest.Builder readsOfOneLargeValue(String name, int count) {
    Etcd.put(etcd, name + "/k", LARGE);
    RequestOp read = RequestOp.newBuilder().setRequestRange(Etcd.under(name)).build();
    return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(count, read));
  }

  @Test
  void anAnswerOverTheLimitNamesTheSettingAndSaysIfItsWritesTookEffect() {
    TxnRequest.Builder reads = readsOfOneLargeValue("over", 40);

    assertThatThrownBy(() -> Etcd.kv(etcd).txn(reads.build()))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "48 MiB of --etcd-max-answer-mib", "pages");
    reads.addSuccess(op(Etcd.putOf("written", "v")));
    assertThatThrownBy(() -> Etcd.kv(etcd).txn(reads.build()))
        .hasMessageStartingWith("UNKNOWN: ordinal: the writes have taken effect");
    assertThat(Etcd.get(etcd, "written").getCount()).isOne();
  }

  @Test
  void aLongAnswerInJsonIsOfOneRevisionAndKeepsItsConnection() throws IOException {
    TxnRequest reads = readsOfOneLargeValue("json", 8).build();
    TxnResponse expected = Etcd.kv(etcd).txn(reads);
    StringBuilder body = new StringBuilder();

    try (RawHttp http =
        new RawHttp(SocketFactory.getDefault(), cluster.server(follower).etcdAddress())) {
      assertThat(http.post("/v3/kv/txn", JsonFormat.printer().print(reads))).isEqualTo("200 ");
      Etcd.put(etcd, "json/k", "changed meanwhile");
      for (String chunk = http.chunk(); !chunk.isEmpty(); chunk = http.chunk()) {
        body.append(chunk);
      }
      assertThat(http.post("/livez", "")).isEqualTo("200 ok\n");
    }

    TxnResponse.Builder found = TxnResponse.newBuilder();
    JsonFormat.parser().merge(body.toString(), found);
    assertSame(found.build(), expected);
  }

  @Test
  void aLeaseOfCenturiesTakesManyKeysAndEndsInOneRevision() {
    long lease = Etcd.grant(etcd, 9_000_000_000L);
    Etcd.fill(etcd, "leased", 5_000, lease);
    var listing = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
    assertThat(Etcd.leases(etcd).leaseTimeToLive(listing).getKeysCount()).isEqualTo(5_000);

    try (Watching watch = new Watching(etcd)) {
      watch.create(Watching.under("leased"));
      var _ = Etcd.leases(etcd).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
      assertThat(watch.next().getEventsCount()).isEqualTo(5_000);
    }
  }

  @Test
  void retentionKeepsTheLastRevisionOfAQuietStore(@TempDir Path dir) {
    try (TestCluster quiet = TestCluster.start(dir, 1, TestCluster.withEtcd());
        Watching watch = new Watching(quiet.etcdChannel(1))) {
      long last = Etcd.put(quiet.etcdChannel(1), "quiet/k", "v");
      StoreApi store = quiet.server(1).api();
      RetentionChange keepNothing = new RetentionChange.SetPolicy(new RetentionPolicy(0, 1, 0));
      store.submitInternal(new Command.Retain(keepNothing), _ -> {}, _ -> {});
      await().until(() -> store.head().retention().floor() > 0);

      watch.create(Watching.under("quiet").setStartRevision(last));
      assertThat(watch.next().getEventsCount()).isOne();
    }
  }

  @Test
  void aKeyEndsWithItsLease() {
    // On a busy machine, the lease may end before the put arrives.
    await()
        .ignoreException(StatusRuntimeException.class)
        .untilAsserted(() -> {
          var shortest = Etcd.leases(etcd).leaseGrant(LeaseGrantRequest.getDefaultInstance());
          var _ = Etcd.kv(etcd).put(Etcd.putOf("fleeting", "v").setLease(shortest.getID()).build());

          assertThat(shortest.getTTL()).isEqualTo(2);
        });

    await().until(() -> Etcd.get(etcd, "fleeting").getCount() == 0);
  }
}
