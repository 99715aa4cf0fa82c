package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.etcd.ClusterGrpc;
import dev.ordinal.proto.etcd.HashKVRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.Member;
import dev.ordinal.proto.etcd.MemberListRequest;
import dev.ordinal.proto.etcd.MoveLeaderRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls that concern several replicas. */
@Tag("etcd")
class EtcdMembersIT {
  @TempDir private Path dir;

  @Test
  void membersAreListedComparedAndMissed() throws Exception {
    try (TestCluster cluster = TestCluster.start(dir, 3, TestCluster.withEtcd())) {
      int leader = cluster.awaitLeader();
      int follower = cluster.aFollower();
      ManagedChannel etcd = cluster.etcdChannel(follower);
      var members = ClusterGrpc.newBlockingStub(etcd);
      await()
          .untilAsserted(() ->
              assertThat(
                      members.memberList(MemberListRequest.getDefaultInstance()).getMembersList())
                  .flatMap(Member::getClientURLsList)
                  .isEqualTo(
                      Stream.of(1, 2, 3)
                          .map(node -> "http://" + cluster.server(node).etcdAddress())
                          .toList()));

      var hash = HashKVRequest.newBuilder().setRevision(Etcd.put(etcd, "k", "v")).build();
      var atLeader = MaintenanceGrpc.newBlockingStub(cluster.etcdChannel(leader));
      var atFollower = MaintenanceGrpc.newBlockingStub(etcd);
      assertThat(Etcd.get(cluster.etcdChannel(leader), "k").getCount()).isEqualTo(1);
      assertThat(atFollower.hashKV(hash).getHash()).isEqualTo(atLeader.hashKV(hash).getHash());

      var move = MoveLeaderRequest.newBuilder().setTargetID(follower).build();
      assertThatThrownBy(() -> atFollower.moveLeader(move)).hasMessageEndingWith("not leader");
      var _ = atLeader.moveLeader(move);
      assertThat(cluster.awaitLeader()).isEqualTo(follower);

      requireLeader(cluster, follower);
    }
  }

  private static void requireLeader(TestCluster cluster, int survivor) throws Exception {
    Metadata header = new Metadata();
    header.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    Channel strict =
        ClientInterceptors.intercept(
            cluster.etcdChannel(survivor), MetadataUtils.newAttachHeadersInterceptor(header));
    var stream = LeaseGrpc.newBlockingV2Stub(strict).leaseKeepAlive();
    stream.write(LeaseKeepAliveRequest.getDefaultInstance());
    assertThat(stream.read()).isNotNull();

    try (Watching watch = new Watching(strict);
        Watching patient = new Watching(cluster.etcdChannel(survivor))) {
      watch.create(Watching.under("any"));
      patient.create(Watching.under("any"));

      Stream.of(1, 2, 3).filter(node -> node != survivor).forEach(cluster::stop);

      assertThat(watch.end())
          .returns(Status.Code.UNAVAILABLE, Status::getCode)
          .returns("etcdserver: no leader", Status::getDescription);
      patient.requestProgress();
      assertThat(patient.next().getHeader().getRevision()).as("without the header").isPositive();
    }
    try (Watching late = new Watching(strict)) {
      assertThat(late.end().getDescription()).isEqualTo("etcdserver: no leader");
    }
    assertThatThrownBy(stream::read).hasMessage("UNAVAILABLE: etcdserver: no leader");
    assertThatThrownBy(() -> Etcd.get(strict, "k")).hasMessageEndingWith("no leader");
    var stale = RangeRequest.newBuilder().setKey(Etcd.bytes("k")).setSerializable(true).build();
    assertThat(Etcd.kv(cluster.etcdChannel(survivor)).range(stale).getCount()).isEqualTo(1);
  }
}
