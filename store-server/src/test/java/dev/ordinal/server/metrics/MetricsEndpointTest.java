package dev.ordinal.server.metrics;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.proto.store.v1.Guard;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Policy;
import dev.ordinal.proto.store.v1.Transaction;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What two replicas say of themselves over HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MetricsEndpointTest {

  private final HttpClient http = HttpClient.newHttpClient();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    List<String> prefixes = List.of("node/", "tenant/", "tenant/*", "wide/*");
    cluster = TestCluster.start(folder, 2, config -> config.withPoolMetrics(prefixes));
  }

  @AfterAll
  void stop() {
    cluster.close();
    http.close();
  }

  @Test
  void whatIsCommittedAndRefusedIsCounted() {
    int leader = cluster.awaitLeader();
    double commits = figure(leader, "ordinal_commits_total");
    double refusals = figure(leader, "ordinal_refusals_total{kind=\"guard_failed\"}");
    double syncs = figure(leader, "ordinal_log_write_seconds_count");
    var _ = cluster.stub(leader).commit(commit(transaction(put("counted", "once"))));
    assertThatThrownBy(() -> cluster.stub(leader).commit(commit(onlyIfAbsent("counted"))))
        .hasMessageContaining("a guard on counted does not hold");

    assertThat(figure(leader, "ordinal_commits_total")).isEqualTo(commits + 1);
    assertThat(figure(leader, "ordinal_refusals_total{kind=\"guard_failed\"}"))
        .isEqualTo(refusals + 1);
    assertThat(figure(leader, "ordinal_log_write_seconds_count")).isGreaterThan(syncs);
    for (String stage : List.of("receive", "decide", "log", "apply", "answer")) {
      String sample = "ordinal_stage_seconds_total{stage=\"%s\"}".formatted(stage);
      assertThat(figure(leader, sample)).as(stage).isPositive();
    }
    assertThat(figure(leader, "ordinal_leader_node")).isEqualTo(leader);
    assertThat(figure(leader, "ordinal_role{role=\"leader\"}")).isEqualTo(1);
    assertThat(figure(leader, "ordinal_rocksdb_memory_bytes{part=\"state\"}")).isPositive();
    int follower = 3 - leader;
    await()
        .until(() -> figure(leader, "ordinal_member_lag_slots{member=\"" + follower + "\"}") == 0);
    assertThat(get(follower, "/metrics").body()).doesNotContain("ordinal_member_lag_slots{");
  }

  @Test
  void eachRefusedPlacementOfABatchIsCountedAndThePoolsAreSummed() {
    int leader = cluster.awaitLeader();
    await().until(() -> figure(leader, "ordinal_feature_level") == FeatureLevel.NEWEST.number());
    for (String pool : List.of("node/a", "node/b", "quota")) {
      var _ = cluster.stub(leader).commit(commit(transaction(Requests.createPool(pool, "cpu=4"))));
    }
    Transaction.Builder batch = transaction().clearGroups().setPolicy(Policy.INCREMENTAL);
    for (int i = 0; i < 50; i++) {
      var placement = Requests.allocate("node/task" + i, "cpu=3", "node/gone").toBuilder();
      placement.getAllocateBuilder().getDemandsBuilder(0).addPools(bytes("node/a"));
      batch.addGroups(transaction(placement.build()).getGroups(0));
    }

    var _ = cluster.stub(leader).commit(commit(batch));

    assertThat(figure(leader, "ordinal_group_refusals_total{kind=\"pool_exhausted\"}"))
        .isEqualTo(49);
    assertThat(figure(leader, "ordinal_refusals_total{kind=\"pool_exhausted\"}")).isZero();
    String labels = "{dimension=\"cpu\",pool=\"\",prefix=\"node/\"}";
    assertThat(figure(leader, "ordinal_pool_used" + labels)).isEqualTo(3);
    assertThat(figure(leader, "ordinal_pool_capacity" + labels)).isEqualTo(8);
    assertThat(figure(leader, "ordinal_pool_sums_complete{prefix=\"node/\"}")).isEqualTo(1);
  }

  @Test
  void theLimitsShowHowNearTheyAre() {
    int leader = cluster.awaitLeader();
    var grant = LeaseGrantRequest.newBuilder().setLease(1).setTtlMillis(3_600_000);
    var _ = LeaseGrpc.newBlockingStub(cluster.channel(leader)).grant(grant.build());

    assertThat(figure(leader, "ordinal_capacity_used_ratio{kind=\"leases\"}"))
        .isEqualTo(1.0 / LeaseBounds.LEASES_MAX);
    assertThat(figure(leader, "ordinal_capacity_used_ratio{kind=\"connections\"}")).isPositive();
    assertThat(figure(leader, "ordinal_share_used_ratio{kind=\"connections\"}"))
        .as("without access control")
        .isZero();
    assertThat(figure(leader, "ordinal_expiry_lag_seconds")).isZero();
  }

  @Test
  void eachQuotaShowsItsUseApartFromItsReservation() {
    int leader = cluster.awaitLeader();
    var reservation = Requests.allocate("waits", "gpu=1000", "tenant/a").toBuilder();
    reservation.getAllocateBuilder().getDemandsBuilder(0).setReserving(true);
    reservation.getAllocateBuilder().getPutBuilder().setTtlMillis(3_600_000);
    Transaction.Builder tenants =
        transaction(
            Requests.createPool("tenant/a", "gpu=8000"),
            Requests.createPool("tenant/b", "gpu=100"),
            Requests.allocate("runs/a", "gpu=7250", "tenant/a"),
            Requests.allocate("runs/b", "gpu=50", "tenant/b"),
            reservation.build());

    var _ = cluster.stub(leader).commit(commit(tenants));

    assertThat(get(leader, "/metrics").body().replace('"', '\'').lines())
        .contains(
            "ordinal_pool_used{dimension='gpu',pool='tenant/a',prefix='tenant/*'} 7250.0",
            "ordinal_pool_reserved{dimension='gpu',pool='tenant/a',prefix='tenant/*'} 1000.0",
            "ordinal_pool_capacity{dimension='gpu',pool='tenant/a',prefix='tenant/*'} 8000.0",
            "ordinal_pool_used{dimension='gpu',pool='tenant/b',prefix='tenant/*'} 50.0",
            "ordinal_pool_used{dimension='gpu',pool='',prefix='tenant/'} 7300.0",
            "ordinal_pool_reserved{dimension='gpu',pool='',prefix='tenant/'} 1000.0",
            "ordinal_pool_sums_complete{prefix='tenant/*'} 1.0");
  }

  @Test
  void theSeriesOfSinglePoolsAreBoundedAndEndWithTheirPools() {
    int leader = cluster.awaitLeader();
    Operation[] pools =
        IntStream.rangeClosed(0, PoolMeters.SINGLE_DIMENSIONS_MAX)
            .mapToObj(i -> Requests.createPool("wide/" + i, "cpu=1"))
            .toArray(Operation[]::new);
    var _ = cluster.stub(leader).commit(commit(transaction(pools)));

    List<String> lines = get(leader, "/metrics").body().lines().toList();
    assertThat(lines).contains("ordinal_pool_sums_complete{prefix=\"wide/*\"} 0.0");
    assertThat(lines)
        .filteredOn(line -> line.startsWith("ordinal_pool_used{") && line.contains("*"))
        .hasSize(PoolMeters.SINGLE_DIMENSIONS_MAX);

    Operation.Builder deletion = Operation.newBuilder().setKey(bytes("wide/"));
    deletion.getDeleteRangeBuilder().setEnd(bytes("wide0"));
    var _ = cluster.stub(leader).commit(commit(transaction(deletion.build())));
    assertThat(get(leader, "/metrics").body()).doesNotContain("pool=\"wide/");
  }

  @Test
  void aReplicaIsReadyAsLongAsItKnowsALeader() {
    int leader = cluster.awaitLeader();
    int follower = 3 - leader;
    for (int node = 1; node <= 2; node++) {
      int asked = node;
      await().until(() -> get(asked, "/ready").statusCode() == 200);
      assertThat(get(node, "/ready").body()).isEqualTo("ready; node %d leads\n".formatted(leader));
    }
    cluster.stop(follower);
    try {
      await().until(() -> get(leader, "/ready").statusCode() == 503);
      assertThat(get(leader, "/ready").body()).isEqualTo("no leader is known\n");
      assertThat(get(leader, "/health").statusCode()).isEqualTo(200);
    } finally {
      cluster.start(follower);
    }
    await().until(() -> get(follower, "/ready").statusCode() == 200);
  }

  @Test
  void aProbeIsAnsweredHoweverManyAskForSomethingElse() throws IOException {
    HostPort address = Objects.requireNonNull(cluster.server(1).metricsAddress());
    List<Socket> others = new ArrayList<>();
    try {
      for (int i = 0; i < 200; i++) {
        Socket other = new Socket(address.host(), address.port());
        others.add(other);
        String request = "GET /metrics HTTP/1.1\r\nHost: x\r\n" + (i % 2 == 0 ? "\r\n" : "");
        other.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      }
      assertThat(get(1, "/health").body()).isEqualTo("alive\n");
      assertThat(get(1, "/ready").body()).contains("leads");
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  @Test
  void anUnknownPathSaysWhatThereIs() {
    HttpResponse<String> answer = get(1, "/metrics/else");
    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(answer.body()).contains("/metrics, /health or /ready");
  }

  /** 0 where it is not shown. */
  private double figure(int node, String sample) {
    return get(node, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(sample + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(sample.length() + 1)))
        .findFirst()
        .orElse(0);
  }

  private HttpResponse<String> get(int node, String path) {
    HostPort address = Objects.requireNonNull(cluster.server(node).metricsAddress());
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path)).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private static Transaction.Builder onlyIfAbsent(String key) {
    Transaction.Builder transaction = transaction(put(key, "again"));
    transaction
        .getGroupsBuilder(0)
        .getAlternativesBuilder(0)
        .addGuards(Guard.newBuilder().setKey(bytes(key)).setExists(false));
    return transaction;
  }
}
