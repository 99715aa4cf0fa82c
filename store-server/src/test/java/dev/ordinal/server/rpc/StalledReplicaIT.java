package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.HeldLog;
import dev.ordinal.server.testing.HeldState;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a replica that makes no progress tells its probes and its streams. */
@Tag("store")
@SuppressWarnings("NullAway.Init") // each test begins by starting its own cluster
class StalledReplicaIT {
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<HeldLog> logs = Stream.generate(HeldLog::new).limit(3).toList();
  @TempDir private Path folder;
  private TestCluster cluster;
  private int leader;
  private int follower;

  private void start(UnaryOperator<ServerConfig> tuning) {
    cluster = TestCluster.start(folder, 3, tuning, node -> logs.get(node - 1));
    leader = cluster.awaitLeader();
    follower = cluster.aFollower();
  }

  @AfterEach
  void stop() {
    logs.forEach(HeldLog::release);
    cluster.close();
    http.close();
  }

  @Test
  void aFollowerWhoseDiskHangsEndsItsStreamsAndServesAgainAfterwards() throws Exception {
    var etcd = TestCluster.withEtcd();
    start(config -> etcd.apply(HeldState.applyingApart(config)));
    write();
    Iterator<SubscribeReply> rows = loaded(state());
    Iterator<SubscribeReply> pools = loaded(state().setPoolDelayMillis(0));
    var watch = WatchGrpc.newBlockingV2Stub(cluster.etcdChannel(follower)).watch();
    var key = WatchCreateRequest.newBuilder().setKey(Requests.bytes("unwritten"));
    watch.write(WatchRequest.newBuilder().setCreateRequest(key).build());
    assertThat(watch.read().getCreated()).isTrue();

    logs.get(follower - 1).hang();
    write();

    assertStalled(rows, "has not applied slot");
    assertStalled(pools, "has not applied slot");
    assertStalled(subscribe(state()), "has not applied slot");
    assertThat(catchThrowableOfType(StatusException.class, watch::read))
        .hasMessageStartingWith("UNAVAILABLE: ordinal: this replica is stalled");
    assertThat(get(follower, "/ready")).startsWith("503 stalled: it has not applied slot");
    assertThat(get(follower, "/metrics"))
        .contains("ordinal_stalled 1.0")
        .containsPattern("ordinal_unapplied_age_seconds [1-9]");

    logs.get(follower - 1).release();
    await().until(() -> get(follower, "/ready").startsWith("200"));
    assertThat(subscribe(state()).next().hasState()).isTrue();
  }

  @Test
  void aHungDiskIsReportedAlsoIfConsensusSharesItsThread() {
    start(config -> config.withProcessors(2));
    write();
    logs.get(follower - 1).hang();
    write();
    await().until(() -> get(follower, "/ready").startsWith("503 stalled"));
  }

  @Test
  void aLoneReplicaServesOnlyStreamsThatNeedNoNewCommits() {
    start(UnaryOperator.identity());
    long order = write();
    await().until(() -> cluster.status(follower).getCurrentOrder() == order);
    Iterator<SubscribeReply> strict = loaded(state());
    Iterator<SubscribeReply> stale = loaded(state().setAllowStale(true).setHeartbeats(true));

    Stream.of(1, 2, 3).filter(node -> node != follower).forEach(cluster::stop);

    assertStalled(strict, "no leader");
    assertStalled(subscribe(state()), "no leader");
    assertStalled(subscribe(SubscribeRequest.newBuilder().setThroughOrder(order + 1)), "no leader");
    for (int i = 0; i < 4; i++) {
      assertThat(stale.next().hasHeartbeat()).isTrue();
    }
    assertThat(subscribe(state().setAllowStale(true)).next().getState().getRowsCount()).isOne();
    var past = SubscribeRequest.newBuilder().setAfterOrder(order - 1).setThroughOrder(order);
    assertThat(subscribe(past)).toIterable().singleElement().matches(SubscribeReply::hasRecords);
  }

  @Test
  void aMajorityWhoseSyncsTakeTwoSecondsIsNotStalled() throws Exception {
    start(HeldState::applyingApart);
    long order = write();
    for (int node : new int[] {1, 2, 3}) {
      await().until(() -> cluster.status(node).getCurrentOrder() >= order);
    }
    Stream.of(1, 2, 3)
        .filter(node -> node != leader)
        .forEach(node -> logs.get(node - 1).slow(Duration.ofSeconds(2)));
    Set<String> answers = new TreeSet<>();
    long wanted = cluster.status(follower).getCurrentOrder() + 40;

    try (OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      await()
          .pollInterval(Duration.ofMillis(200))
          .until(() -> {
            var _ = client.commitAsync(Transaction.blind().delete(Key.of("key")).build());
            for (int node = 1; node <= 3; node++) {
              answers.add(get(node, "/ready"));
            }
            return cluster.status(follower).getCurrentOrder() >= wanted;
          });
      logs.forEach(HeldLog::release);
    }
    assertThat(answers).noneMatch(answer -> answer.contains("stalled"));
  }

  private long write() {
    return stub(leader).commit(commit(transaction(put("key", "value")))).getCommitted().getOrder();
  }

  private static SubscribeRequest.Builder state() {
    return SubscribeRequest.newBuilder().setInitialState(true);
  }

  private Iterator<SubscribeReply> loaded(SubscribeRequest.Builder request) {
    long order = cluster.status(leader).getCurrentOrder();
    await().until(() -> cluster.status(follower).getCurrentOrder() >= order);
    Iterator<SubscribeReply> replies = subscribe(request);
    assertThat(replies.next()).matches(first -> first.hasState() || first.hasPools());
    return replies;
  }

  private Iterator<SubscribeReply> subscribe(SubscribeRequest.Builder request) {
    return stub(follower).subscribe(request.build());
  }

  private StoreGrpc.StoreBlockingStub stub(int node) {
    return cluster.stub(node).withDeadlineAfter(2, TimeUnit.MINUTES);
  }

  private static void assertStalled(Iterator<SubscribeReply> replies, String why) {
    StatusRuntimeException error =
        catchThrowableOfType(StatusRuntimeException.class, () -> replies.forEachRemaining(_ -> {}));
    assertThat(error.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(reason(error)).isEqualTo("REPLICA_STALLED");
    assertThat(error).hasMessageContaining(why);
  }

  private String get(int node, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://" + cluster.server(node).metricsAddress() + path);
    var reply =
        http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    return reply.statusCode() + " " + reply.body();
  }
}
