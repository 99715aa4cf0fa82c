package dev.ordinal.server.etcd;

import static dev.ordinal.server.etcd.Etcd.bytes;
import static dev.ordinal.server.etcd.Etcd.kv;
import static dev.ordinal.server.etcd.Etcd.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The Watch service of three real replicas. {@code WatchStreamTest} has the finer rules. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("etcd")
class EtcdWatchIT {
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3, TestCluster.withEtcd());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Channel follower() {
    return cluster.etcdChannel(cluster.aFollower());
  }

  private static long delete(Channel member, String key) {
    return kv(member)
        .deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build())
        .getHeader()
        .getRevision();
  }

  private static List<Long> revisions(List<Event> events) {
    return events.stream().map(event -> event.getKv().getModRevision()).toList();
  }

  @Test
  void eventsHaveVersionsLeasesAndPreviousValuesLiveAndFromThePast() {
    Channel member = follower();
    long lease = Etcd.grant(member, 600);
    try (Watching live = new Watching(member);
        Watching late = new Watching(member)) {
      live.create(Watching.under("life").setPrevKv(true));
      long created = put(member, "life/a", "1");
      var _ = kv(member).put(Etcd.putOf("life/a", "2").setLease(lease).build());
      var _ = Etcd.leases(member).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
      late.create(Watching.under("life").setPrevKv(true).setStartRevision(created));

      KeyValue bare =
          KeyValue.newBuilder().setKey(bytes("life/a")).setModRevision(created + 2).build();
      KeyValue first =
          bare.toBuilder()
              .setCreateRevision(created)
              .setModRevision(created)
              .setVersion(1)
              .setValue(bytes("1"))
              .build();
      KeyValue second =
          first.toBuilder()
              .setModRevision(created + 1)
              .setVersion(2)
              .setValue(bytes("2"))
              .setLease(lease)
              .build();
      assertThat(live.events(3))
          .containsExactly(
              Event.newBuilder().setKv(first).build(),
              Event.newBuilder().setKv(second).setPrevKv(first).build(),
              Event.newBuilder()
                  .setType(Event.EventType.DELETE)
                  .setKv(bare)
                  .setPrevKv(second)
                  .build())
          .isEqualTo(late.events(3));
    }
  }

  /** etcd-io/etcd#18089 and #19179 lost this deletion. */
  @Test
  void aDeletionAtTheCompactedRevisionIsDeliveredAndAnEarlierStartIsCanceled() {
    Channel member = follower();
    put(member, "compact/a", "1");
    long deleted = delete(member, "compact/a");
    var _ = kv(member).compact(CompactionRequest.newBuilder().setRevision(deleted).build());

    try (Watching watching = new Watching(member)) {
      watching.create(Watching.under("compact").setStartRevision(deleted).setPrevKv(true));
      assertThat(watching.events(1).getFirst())
          .returns(Event.EventType.DELETE, Event::getType)
          .returns(false, Event::hasPrevKv);
      watching.create(Watching.under("compact").setStartRevision(deleted - 1));
      assertThat(watching.next())
          .returns(true, WatchResponse::getCanceled)
          .returns(deleted, WatchResponse::getCompactRevision);
    }
  }

  @Test
  void requestedProgressCoversEveryAnsweredWriteAndFollowsItsEvent() {
    Channel member = follower();
    try (Watching watching = new Watching(member)) {
      watching.create(Watching.under("progress"));
      for (int i = 0; i < 20; i++) {
        long own = put(member, "progress/a", "v");
        long other = put(member, "elsewhere", "v");
        watching.requestProgress();

        assertThat(revisions(watching.next().getEventsList())).containsExactly(own);
        assertThat(watching.next())
            .returns(-1L, WatchResponse::getWatchId)
            .returns(other, it -> it.getHeader().getRevision());
      }
    }
  }

  @Test
  void aWatchOutlastsAChangeOfLeaderAndResumesOnAnotherReplicaWhenItsOwnStops() {
    int leader = cluster.awaitLeader();
    int other = cluster.aFollower();
    List<Long> written = new ArrayList<>();
    List<Event> seen = new ArrayList<>();
    try (Watching first = new Watching(cluster.etcdChannel(leader));
        Watching second = new Watching(cluster.etcdChannel(other))) {
      first.create(Watching.under("move"));
      first.halfClose();
      written.add(put(cluster.etcdChannel(other), "move/a", "v"));
      CompletableFuture<RequestAnswer> moved = new CompletableFuture<>();
      cluster.server(leader).api().transferLeadership(other, moved::complete);
      moved.join();
      written.add(put(cluster.etcdChannel(other), "move/a", "v"));
      seen.addAll(first.events(2));
      cluster.stop(leader);
      assertThat(first.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);

      written.add(put(cluster.etcdChannel(other), "move/a", "v"));
      second.create(Watching.under("move").setStartRevision(revisions(seen).getLast() + 1));
      written.add(put(cluster.etcdChannel(other), "move/a", "v"));
      seen.addAll(second.events(2));
    } finally {
      cluster.start(leader);
    }
    assertThat(revisions(seen)).isEqualTo(written);
  }

  @Test
  void aClientThatStopsReadingHoldsLittleDelaysNobodyAndMissesNothing() {
    int node = cluster.awaitLeader();
    Channel member = cluster.etcdChannel(node);
    String value = "v".repeat(200_000);
    try (Watching slow = new Watching(member);
        Watching quick = new Watching(member)) {
      slow.create(Watching.under("slow"));
      quick.create(Watching.under("slow"));
      List<Long> written =
          IntStream.range(0, 60).mapToObj(_ -> put(member, "slow/a", value)).toList();

      assertThat(revisions(quick.events(60))).isEqualTo(written);
      await().until(() -> cluster.server(node).outbound().bytes() < 1 << 20);
      assertThat(revisions(slow.events(60))).isEqualTo(written);
    }
  }

  @Test
  void aThousandWatchesOfOneStreamAreCreatedInOrderAndEachGetsTheEvent() {
    Channel member = follower();
    try (Watching watching = new Watching(member)) {
      IntStream.range(0, 1_000).forEach(_ -> watching.ask(Watching.under("many")));
      assertThat(IntStream.range(0, 1_000)).allMatch(id -> watching.next().getWatchId() == id);
      put(member, "many/a", "v");

      assertThat(IntStream.range(0, 1_000).mapToObj(_ -> watching.next()).toList())
          .allMatch(response -> response.getEventsCount() == 1)
          .extracting(WatchResponse::getWatchId)
          .doesNotHaveDuplicates();
    }
  }
}
