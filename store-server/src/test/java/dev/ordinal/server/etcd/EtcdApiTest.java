package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.ListenableFuture;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.etcd.AuthGrpc;
import dev.ordinal.proto.etcd.AuthStatusRequest;
import dev.ordinal.proto.etcd.AuthenticateRequest;
import dev.ordinal.proto.etcd.CampaignRequest;
import dev.ordinal.proto.etcd.ElectionGrpc;
import dev.ordinal.proto.etcd.LeaderKey;
import dev.ordinal.proto.etcd.LeaderRequest;
import dev.ordinal.proto.etcd.LeaderResponse;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.LeaseKeepAliveResponse;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LockGrpc;
import dev.ordinal.proto.etcd.LockRequest;
import dev.ordinal.proto.etcd.LockResponse;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.ProclaimRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.ResignRequest;
import dev.ordinal.proto.etcd.StatusRequest;
import dev.ordinal.proto.etcd.StatusResponse;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.UnlockRequest;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What {@link EtcdModelIT} does not reach: limits, time, members, and the store's other API. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdApiTest {
  private TestCluster cluster;
  private ManagedChannel etcd;

  @BeforeAll
  void start(@TempDir Path dir) {
    cluster = TestCluster.start(dir, 1, TestCluster.withEtcd());
    etcd = cluster.etcdChannel(1);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void everyPageOfAListCountsTheRestAtItsRevision() {
    Etcd.fill(etcd, "list", 25);
    long revision = Etcd.get(etcd, "any").getHeader().getRevision();
    RangeRequest.Builder page = Etcd.under("list").setLimit(4).setRevision(revision);
    List<Long> counts = new ArrayList<>();
    for (boolean more = true; more; ) {
      RangeResponse found = Etcd.kv(etcd).range(page.build());
      counts.add(found.getCount());
      more = found.getMore();
      page.setKey(found.getKvsList().getLast().getKey().concat(Etcd.bytes("\0")));
      Etcd.put(etcd, "list/later-" + counts.size(), "");
    }

    assertThat(counts).containsExactly(25L, 21L, 17L, 13L, 9L, 5L, 1L);
    assertThat(Etcd.kv(etcd).range(Etcd.under("list").setLimit(4).build()).getCount())
        .isEqualTo(32);
  }

  @Test
  void invalidRequestsGetEtcdsTexts() {
    assertThatThrownBy(() -> Etcd.put(etcd, "", "v"))
        .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");
    assertThatThrownBy(() -> Etcd.put(etcd, "k", "x".repeat(1_600_000)))
        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
    assertThatThrownBy(() -> Etcd.kv(etcd).put(Etcd.putOf("k", "v").setIgnoreValue(true).build()))
        .hasMessage("INVALID_ARGUMENT: etcdserver: value is provided");
    assertThatThrownBy(() -> Etcd.kv(etcd).put(Etcd.putOf("k", "v").setLease(-5).build()))
        .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
    assertThatThrownBy(() -> Etcd.grant(etcd, 9_000_000_001L))
        .hasMessage("OUT_OF_RANGE: etcdserver: too large lease TTL");
    assertThatThrownBy(() -> Etcd.put(etcd, "k".repeat(4_092), "v"))
        .hasMessageContainingAll("INVALID_ARGUMENT", "key bytes");
    for (int count : List.of(129, 500_000)) {
      var ops = Collections.nCopies(count, RequestOp.getDefaultInstance());
      assertThatThrownBy(
              () -> Etcd.kv(etcd).txn(TxnRequest.newBuilder().addAllSuccess(ops).build()))
          .hasMessage("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
    }
  }

  @Test
  void nativeClientsShareTheKeysUnderThePrefix() {
    long revision = Etcd.put(etcd, "shared", "from etcd");
    StoreApi store = cluster.server(1).api();
    Operation counter =
        new Operation.CreateCounter(Key.of("etcd/counter"), 42, new Bounds(0, 100), true);
    Operation outside = new Operation.Put(Key.of("etcd0"), Value.of("hidden"), true);
    CompletableFuture<Object> written = new CompletableFuture<>();
    store.write(
        null,
        new Command.Submit(Transaction.blind(List.of(counter, outside))),
        Waiter.of(
            new Sender("", 1), System.nanoTime(), Duration.ofMinutes(1).toNanos(), () -> false),
        new WriteCallback(written::complete, written::complete));

    assertThat(written.join()).isInstanceOf(Outcome.Committed.class);
    assertThat(store.snapshots().get(Key.of("etcd/shared"), revision)).isNotNull();
    assertThat(Etcd.get(etcd, "counter").getKvs(0).getValue()).isEqualTo(Etcd.bytes("42"));
    assertThatThrownBy(() -> Etcd.put(etcd, "counter", "1")).hasMessageContaining("is a counter");
    RangeRequest last =
        RangeRequest.newBuilder().setKey(Etcd.bytes("zzz")).setRangeEnd(Etcd.bytes("\0")).build();
    assertThat(Etcd.kv(etcd).range(last).getCount()).isZero();
  }

  @Test
  void keepAlivesAreAnsweredInOrderAndAnUnknownLeaseHasNoTime() throws Exception {
    long lease = Etcd.grant(etcd, 100);
    var stream = LeaseGrpc.newBlockingV2Stub(etcd).leaseKeepAlive();
    for (int i = 0; i < 100; i++) {
      stream.write(LeaseKeepAliveRequest.newBuilder().setID(i % 2 == 0 ? lease : i - 50).build());
    }
    stream.halfClose();

    for (int i = 0; i < 100; i++) {
      LeaseKeepAliveResponse answer = Objects.requireNonNull(stream.read());
      assertThat(List.of(answer.getID(), answer.getTTL()))
          .isEqualTo(i % 2 == 0 ? List.of(lease, 100L) : List.of(i - 50L, 0L));
    }
    assertThat(stream.read()).isNull();
  }

  private ListenableFuture<LockResponse> lock(String name, long lease, int contenders) {
    var request = LockRequest.newBuilder().setName(Etcd.bytes(name)).setLease(lease).build();
    ListenableFuture<LockResponse> locked = LockGrpc.newFutureStub(etcd).lock(request);
    awaitKeys(name, contenders);
    return locked;
  }

  private double waiters() throws IOException {
    String gauge = "ordinal_etcd_lock_waiters";
    try (RawHttp http =
        new RawHttp(
            SocketFactory.getDefault(),
            Objects.requireNonNull(cluster.server(1).metricsAddress()))) {
      http.send("GET /metrics", "");
      return http.response()
          .lines()
          .filter(line -> line.startsWith(gauge))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  private void awaitKeys(String name, int count) {
    await().until(() -> Etcd.kv(etcd).range(Etcd.under(name).build()).getCount() == count);
  }

  @Test
  void aLockPassesOnInOrderAndSkipsThoseWhoLeft() throws Exception {
    long holder = Etcd.grant(etcd, 100);
    long expiring = Etcd.grant(etcd, 100);
    LockResponse first = lock("lock", holder, 1).get();
    var impatient = lock("lock", 0, 2);
    var expired = lock("lock", expiring, 3);
    var next = lock("lock", 0, 4);
    var last = lock("lock", 0, 5);

    impatient.cancel(true);
    var _ = Etcd.leases(etcd).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(expiring).build());
    awaitKeys("lock", 3);
    assertThat(next).isNotDone();
    var _ =
        LockGrpc.newBlockingStub(etcd)
            .unlock(UnlockRequest.newBuilder().setKey(first.getKey()).build());

    assertThat(first.getKey().toStringUtf8()).isEqualTo("lock/" + Long.toHexString(holder));
    assertThat(next.get().getKey()).isNotEqualTo(first.getKey());
    assertThatThrownBy(expired::get).hasMessageContaining("session is expired");
    assertThat(last).isNotDone();
  }

  @Test
  void aCancelledLockKeepsTheKeyOfItsRetry() throws Exception {
    LockResponse held = lock("retry", 0, 1).get();
    long lease = Etcd.grant(etcd, 100);
    String key = "retry/" + Long.toHexString(lease);
    var abandoned = lock("retry", lease, 2);
    var retry = lock("retry", lease, 2);
    await().until(() -> Etcd.get(etcd, key).getKvs(0).getVersion() == 2);

    abandoned.cancel(true);
    var _ =
        LockGrpc.newBlockingStub(etcd)
            .unlock(UnlockRequest.newBuilder().setKey(held.getKey()).build());

    assertThat(retry.get().getKey()).isEqualTo(Etcd.bytes(key));
    assertThat(Etcd.get(etcd, key).getCount()).isEqualTo(1);
  }

  @Test
  void aCancelledRetryLeavesTheQueue() throws Exception {
    var _ = lock("queue", 0, 1).get();
    long lease = Etcd.grant(etcd, 100);
    // The key of a call on a replica that has died.
    var _ =
        Etcd.kv(etcd)
            .put(Etcd.putOf("queue/" + Long.toHexString(lease), "").setLease(lease).build());
    double others = waiters();
    var retry = lock("queue", lease, 2);
    await().until(() -> waiters() > others);

    retry.cancel(true);

    awaitKeys("queue", 1);
  }

  @Test
  void anObserverSeesEveryLeaderAndValue() throws Exception {
    var elections = ElectionGrpc.newBlockingStub(etcd);
    LeaderRequest name = LeaderRequest.newBuilder().setName(Etcd.bytes("vote")).build();
    CampaignRequest.Builder campaign = CampaignRequest.newBuilder().setName(name.getName());
    assertThatThrownBy(() -> elections.leader(name)).hasMessage("UNKNOWN: election: no leader");
    LeaderKey first = elections.campaign(campaign.setValue(Etcd.bytes("a")).build()).getLeader();
    Iterator<LeaderResponse> seen = elections.observe(name);
    assertThat(seen.next().getKv().getValue()).isEqualTo(Etcd.bytes("a"));

    var second =
        ElectionGrpc.newFutureStub(etcd).campaign(campaign.setValue(Etcd.bytes("b")).build());
    var proclaim = ProclaimRequest.newBuilder().setLeader(first).setValue(Etcd.bytes("a2")).build();
    var _ = elections.proclaim(proclaim);
    var _ = elections.resign(ResignRequest.newBuilder().setLeader(first).build());

    assertThat(seen.next().getKv().getValue()).isEqualTo(Etcd.bytes("a2"));
    assertThat(seen.next().getKv().getKey()).isEqualTo(second.get().getLeader().getKey());
    assertThatThrownBy(() -> elections.proclaim(proclaim))
        .hasMessage("UNKNOWN: election: not leader");
  }

  @Test
  void theStatusHasAVersionThatKubernetesCanUse() {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(etcd).status(StatusRequest.getDefaultInstance());

    assertThat(status.getVersion()).isEqualTo("3.5.26");
    assertThat(status.getLeader()).isEqualTo(status.getHeader().getMemberId()).isEqualTo(1);
    assertThat(status.getHeader().getRevision()).isPositive();
    assertThat(status.getErrorsList()).isEmpty();
  }

  @Test
  void whatIsNotServedSaysSoByName() {
    var addUser =
        AuthGrpc.getAuthStatusMethod().toBuilder()
            .setFullMethodName("etcdserverpb.Auth/UserAdd")
            .build();
    var request = AuthStatusRequest.getDefaultInstance();

    assertThatThrownBy(
            () -> ClientCalls.blockingUnaryCall(etcd, addUser, CallOptions.DEFAULT, request))
        .hasMessageContainingAll("UNIMPLEMENTED", "Auth/UserAdd", "client certificates");
    assertThatThrownBy(() ->
            AuthGrpc.newBlockingStub(etcd).authenticate(AuthenticateRequest.getDefaultInstance()))
        .hasMessage("FAILED_PRECONDITION: etcdserver: authentication is not enabled");
  }

  @Test
  void aPoolIsAValueWhoseSumCannotBeBroken() {
    var _ =
        cluster
            .stub(1)
            .commit(
                Requests.commit(
                    Requests.transaction(
                        Requests.createPool("etcd/pool/a", "cpu=4"),
                        Requests.allocate("etcd/deleted/1", "cpu=1", "etcd/pool/a"),
                        Requests.allocate("etcd/revoked/1", "cpu=2", "etcd/pool/a"))));
    long lease = Etcd.grant(etcd, 3_600);

    assertThatThrownBy(() -> Etcd.put(etcd, "pool/a", "x"))
        .hasMessageContaining("pool/a is a pool");
    assertThatThrownBy(() -> Etcd.kv(etcd).deleteRange(Etcd.deletionUnder("pool").build()))
        .hasMessageContaining("is still allocated (2);");
    Etcd.put(etcd, "deleted/1", "running");
    var _ =
        Etcd.kv(etcd).put(Etcd.putOf("revoked/1", "").setIgnoreValue(true).setLease(lease).build());
    var _ = Etcd.kv(etcd).put(Etcd.putOf("revoked/1", "running").setIgnoreLease(true).build());
    assertThat(pool()).isEqualTo("cpu=3/4 allocations=2");

    var one = RangeRequest.newBuilder().setKey(Etcd.bytes("pool/a")).build();
    var all = one.toBuilder().setRangeEnd(Etcd.bytes("pool0")).build();
    var freeing =
        Etcd.kv(etcd)
            .txn(
                TxnRequest.newBuilder()
                    .addSuccess(
                        RequestOp.newBuilder().setRequestDeleteRange(Etcd.deletionUnder("deleted")))
                    .addSuccess(RequestOp.newBuilder().setRequestRange(one))
                    .addSuccess(RequestOp.newBuilder().setRequestRange(all))
                    .build());
    assertThat(freeing.getResponsesList().subList(1, 3))
        .extracting(read -> read.getResponseRange().getKvs(0))
        .containsOnly(Etcd.kv(etcd).range(one).getKvs(0));
    assertThat(pool()).isEqualTo("cpu=2/4 allocations=1");
    var _ = Etcd.leases(etcd).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    assertThat(pool()).isEqualTo("cpu=0/4 allocations=0");
    assertThat(Etcd.kv(etcd).deleteRange(Etcd.deletionUnder("pool").build()).getDeleted()).isOne();
  }

  private String pool() {
    return Etcd.kv(etcd).range(Etcd.under("pool").build()).getKvs(0).getValue().toStringUtf8();
  }
}
