package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.record.Version;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.LockGrpc;
import dev.ordinal.proto.etcd.LockRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What must not depend on the read pool. The pool of this replica runs nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StalledPoolTest {
  private TestCluster cluster;
  private Channel etcd;

  @BeforeAll
  void start(@TempDir Path dir) {
    cluster = TestCluster.start(dir, 1, TestCluster.withEtcd());
    etcd = cluster.etcdChannel(1);
    cluster.server(1).outbound().scheduler().close();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** The key is read once, which caches it. A value that is only on the disk needs the pool. */
  @Test
  void theWritesOfKubernetesAreAnswered() {
    var put = RequestOp.newBuilder().setRequestPut(Etcd.putOf("pod", "v"));
    var key = DeleteRangeRequest.newBuilder().setKey(Etcd.bytes("pod")).build();
    var delete = RequestOp.newBuilder().setRequestDeleteRange(key);

    long created = ifModifiedAt(0, put).getHeader().getRevision();
    TxnResponse updated = ifModifiedAt(created, put);
    long _ = cluster.server(1).replica().journal().flush();
    assertThat(writesOf("pod")).isEqualTo(2);
    TxnResponse stale = ifModifiedAt(created, put);
    TxnResponse deleted = ifModifiedAt(created + 1, delete);

    assertThat(updated.getSucceeded()).isTrue();
    assertThat(stale.getResponses(0).getResponseRange().getKvs(0).getVersion()).isEqualTo(2);
    assertThat(deleted.getResponses(0).getResponseDeleteRange().getDeleted()).isEqualTo(1);
    assertThat(deleted.getHeader().getRevision()).isEqualTo(created + 2);
    assertThat(Etcd.kv(etcd).deleteRange(key).getDeleted()).isZero();
  }

  /** Without the pool, a call of {@code Lock} never learns who is ahead of it. */
  @Test
  void aCancelledRetryOfLockLeavesTheQueueButNotTheLock() {
    long lease = Etcd.grant(etcd, 100);
    Etcd.put(etcd, "taken/holder", "");

    String holding = cancelRetry("free", lease);
    String queued = cancelRetry("taken", lease);

    await().until(() -> writesOf(queued) == 0);
    assertThat(writesOf(holding)).isEqualTo(2);
  }

  /** Returns the key, which an earlier call has created. */
  private String cancelRetry(String name, long lease) {
    String key = name + "/" + Long.toHexString(lease);
    var _ = Etcd.kv(etcd).put(Etcd.putOf(key, "").setLease(lease).build());
    var request = LockRequest.newBuilder().setName(Etcd.bytes(name)).setLease(lease).build();
    var retry = LockGrpc.newFutureStub(etcd).lock(request);
    await().until(() -> writesOf(key) == 2);
    retry.cancel(true);
    return key;
  }

  private long writesOf(String key) {
    StoreApi store = cluster.server(1).api();
    Version version = store.snapshots().get(EtcdMessages.key(Etcd.bytes(key)), store.lastOrder());
    return version == null ? 0 : version.knownAge().writes();
  }

  private TxnResponse ifModifiedAt(long revision, RequestOp.Builder write) {
    var unchanged =
        Compare.newBuilder()
            .setKey(Etcd.bytes("pod"))
            .setTarget(Compare.CompareTarget.MOD)
            .setModRevision(revision);
    var get =
        RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(Etcd.bytes("pod")));
    return Etcd.kv(etcd)
        .txn(
            TxnRequest.newBuilder()
                .addCompare(unchanged)
                .addSuccess(write)
                .addFailure(get)
                .build());
  }
}
