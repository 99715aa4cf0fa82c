package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Linearizable reads where leaders have leases, also when one of them is lost. */
class LeasedReadsTest {
  private static final ReadRequest READ =
      ReadRequest.newBuilder()
          .addKeys(bytes("key"))
          .setLinearizable(Linearizable.getDefaultInstance())
          .build();

  @Test
  void everyReplicaShowsTheLastCommit(@TempDir Path folder) {
    try (TestCluster cluster = TestCluster.start(folder, 3, LeasedReadsTest::withLeases)) {
      Set<Integer> nodes = new TreeSet<>(cluster.members().nodes());
      writeAndRead(cluster, nodes);
      int leader = cluster.awaitLeader();
      cluster.stop(leader);
      nodes.remove(leader);
      writeAndRead(cluster, nodes);
    }
  }

  private static void writeAndRead(TestCluster cluster, Set<Integer> nodes) {
    int leader = cluster.awaitLeader();
    for (int round = 1; round <= 50; round++) {
      long order =
          cluster
              .stub(leader)
              .commit(commit(transaction(put("key", "value " + round))))
              .getCommitted()
              .getOrder();
      for (int node : nodes) {
        ReadReply read = cluster.stub(node).read(READ);
        assertThat(read.getOrder()).isGreaterThanOrEqualTo(order);
        assertThat(read.getRows(0).getValue()).isEqualTo(bytes("value " + round));
      }
    }
  }

  private static ServerConfig withLeases(ServerConfig config) {
    ServerConfig.Consensus usual = config.consensus();
    ServerConfig.Consensus leased =
        new ServerConfig.Consensus(
            usual.tick(),
            usual.timing().withLeases(TimeUnit.NANOSECONDS.toMicros(usual.tick().toNanos())),
            usual.queue(),
            usual.logBytesMax(),
            usual.rates(),
            usual.threading());
    return Configs.withConsensus(config, leased);
  }
}
