package dev.ordinal.server;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that comes back too late for the log, over real gRPC and RocksDB. */
class SnapshotTest {

  @TempDir private Path folder;

  @Test
  void aReplicaThatTheLogDoesNotReachGetsASnapshotAndGoesOn() {
    try (TestCluster cluster = TestCluster.start(folder, 3, TestCluster.keepingLogOf(64 << 10))) {
      int late = cluster.aFollower();
      await()
          .until(() ->
              cluster.server(late).replica().journal().head().settings().level()
                  == FeatureLevel.NEWEST);
      cluster.stop(late);
      var _ =
          cluster
              .stub(cluster.awaitLeader())
              .commit(
                  commit(
                      transaction(
                          Requests.createPool("pool", "cpu=4"),
                          Requests.allocate("task", "cpu=3", "pool"))));
      int leader = fillBeyondTheLog(cluster, "before");

      cluster.start(late);

      long order = cluster.status(leader).getCurrentOrder();
      await().until(() -> cluster.status(late).getCurrentOrder() >= order);
      StatusReply caughtUp = cluster.status(late);
      assertThat(caughtUp.getLogBase()).isPositive();
      assertThat(caughtUp.getDigest()).isEqualTo(cluster.status(leader).getDigest());
      assertThat(
              cluster
                  .stub(late)
                  .read(ReadRequest.newBuilder().addKeys(bytes("before/7")).build())
                  .getRows(0)
                  .getValue())
          .isEqualTo(bytes("7".repeat(800)));

      // The late replica must know the old allocation to free it.
      var _ =
          cluster
              .stub(leader)
              .commit(commit(transaction(Requests.allocate("task", "cpu=2", "pool"))));
      fill(cluster, leader, "after");
      cluster.stop(late);
      cluster.start(late);
      long later = cluster.status(cluster.awaitLeader()).getCurrentOrder();
      await().until(() -> cluster.status(late).getCurrentOrder() >= later);
      ReadRequest pool = ReadRequest.newBuilder().addKeys(bytes("pool")).build();
      assertThat(cluster.stub(late).read(pool).getRows(0).getValue())
          .isEqualTo(bytes("cpu=2/4 allocations=1"));
    }
  }

  /** Writes more than the log keeps, and waits until the leader has cut it. */
  private static int fillBeyondTheLog(TestCluster cluster, String prefix) {
    int leader = cluster.awaitLeader();
    long before = cluster.status(leader).getAppliedSlot();
    fill(cluster, leader, prefix);
    long _ = cluster.server(leader).replica().journal().flush();
    await().until(() -> cluster.status(leader).getLogBase() > before);
    return leader;
  }

  private static void fill(TestCluster cluster, int leader, String prefix) {
    for (int i = 0; i < 300; i++) {
      String value = String.valueOf(i).repeat(800 / String.valueOf(i).length());
      var _ = cluster.stub(leader).commit(commit(transaction(put(prefix + "/" + i, value))));
    }
  }
}
