package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.proto.etcd.CampaignRequest;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.ElectionGrpc;
import dev.ordinal.proto.etcd.LeaderKey;
import dev.ordinal.proto.etcd.LeaderRequest;
import dev.ordinal.proto.etcd.LeaderResponse;
import dev.ordinal.proto.etcd.ProclaimRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An observer of an election that falls behind. */
class SlowObserverTest {
  private static final int VALUES = 24;

  @Test
  void itSkipsWhatWasCompactedWhileItsClientDidNotRead(@TempDir Path dir) {
    try (TestCluster cluster = TestCluster.start(dir, 1, TestCluster.withEtcd())) {
      Channel etcd = cluster.etcdChannel(1);
      var elections = ElectionGrpc.newBlockingStub(etcd);
      LeaderRequest name = LeaderRequest.newBuilder().setName(Etcd.bytes("vote")).build();
      LeaderKey leader =
          elections
              .campaign(CampaignRequest.newBuilder().setName(name.getName()).build())
              .getLeader();
      Iterator<LeaderResponse> observed = elections.observe(name);
      List<Long> seen = new ArrayList<>(List.of(observed.next().getKv().getModRevision()));

      var large =
          ProclaimRequest.newBuilder().setLeader(leader).setValue(Etcd.bytes("v".repeat(500_000)));
      long last = 0;
      for (int i = 0; i < VALUES; i++) {
        last = elections.proclaim(large.build()).getHeader().getRevision();
      }
      var _ = Etcd.kv(etcd).compact(CompactionRequest.newBuilder().setRevision(last).build());

      while (seen.getLast() < last) {
        seen.add(observed.next().getKv().getModRevision());
      }
      assertThat(seen).isSorted().doesNotHaveDuplicates().hasSizeLessThan(VALUES);
    }
  }
}
