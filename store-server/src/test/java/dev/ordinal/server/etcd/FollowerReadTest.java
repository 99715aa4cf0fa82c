package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerReadTest {
  /** The STMs of etcd's clients read like this, each request at another member. */
  @Test
  void aSerializableReadFindsTheRevisionThatAnotherReplicaReported(@TempDir Path dir) {
    try (TestCluster cluster = TestCluster.start(dir, 2, TestCluster.withEtcd())) {
      Channel leader = cluster.etcdChannel(cluster.awaitLeader());
      Channel follower = cluster.etcdChannel(cluster.aFollower());
      var read = RangeRequest.newBuilder().setKey(Etcd.bytes("k")).setSerializable(true);

      for (int i = 0; i < 20; i++) {
        long revision = Etcd.put(leader, "k", "v");

        var found = Etcd.kv(follower).range(read.setRevision(revision).build());
        assertThat(found.getKvs(0).getModRevision()).isEqualTo(revision);
      }
      assertThatThrownBy(() -> Etcd.kv(follower).range(read.setRevision(1_000).build()))
          .hasMessageEndingWith("is a future revision");
    }
  }
}
