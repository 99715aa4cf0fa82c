package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.detail;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.proto.store.v1.Bounded;
import dev.ordinal.proto.store.v1.Lag;
import dev.ordinal.proto.store.v1.Latest;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.NotConfirmed;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the last of three replicas says to those who read: what it knows, and why it is no more. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class LoneReplicaIT {
  private static final long BEYOND = 1_000_000;

  private TestCluster cluster;
  private int left;
  private long order;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3);
    order =
        cluster
            .stub(cluster.awaitLeader())
            .commit(commit(transaction(put("key", "value"))))
            .getCommitted()
            .getOrder();
    left = cluster.aFollower();
    ReadRequest linearizable = read().setLinearizable(Linearizable.getDefaultInstance()).build();
    assertThat(cluster.stub(left).read(linearizable).getRowsCount()).isEqualTo(1);
    List.copyOf(cluster.members().nodes()).stream()
        .filter(node -> node != left)
        .forEach(cluster::stop);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void whatIsAppliedCanBeRead() {
    assertThat(replica().read(read().setAt(order).build()).getRowsCount()).isEqualTo(1);
    assertThat(replica().read(read().setLatest(Latest.getDefaultInstance()).build()).getRowsCount())
        .isEqualTo(1);
  }

  @Test
  void aLinearizableReadIsToldInTimeThatNobodyConfirmsIt() {
    ReadRequest read = read().setLinearizable(Linearizable.getDefaultInstance()).build();
    StatusRuntimeException error = error(read);
    assertThat(reason(error)).isEqualTo("NOT_CONFIRMED");
    assertThat(detail(error, NotConfirmed.class).getLeader().getNode()).isZero();
  }

  /** It was confirmed when the others were there, and has lacked nothing since. */
  @Test
  void aReadThatBearsTheAgeOfTheLastWordNeedsNoMajority() {
    assertThat(replica().read(bounded(Duration.ofHours(1))).getRowsCount()).isEqualTo(1);
    assertThat(reason(error(bounded(Duration.ofMillis(1))))).isEqualTo("NOT_CONFIRMED");
  }

  private static ReadRequest bounded(Duration ageMax) {
    return read().setBounded(Bounded.newBuilder().setAgeMillisMax(ageMax.toMillis())).build();
  }

  @Test
  void anOrderIdThatItHasNotHeardOfMayExist() {
    StatusRuntimeException error = error(read().setAt(BEYOND).build());
    assertThat(reason(error)).isEqualTo("REPLICA_BEHIND");
    Lag lag = detail(error, Lag.class);
    assertThat(lag.getWantedOrder()).isEqualTo(BEYOND);
    assertThat(error)
        .hasMessageContaining("order ID " + lag.getAppliedOrder())
        .hasMessageContaining("" + BEYOND);
  }

  private StatusRuntimeException error(ReadRequest read) {
    StatusRuntimeException error =
        catchThrowableOfType(StatusRuntimeException.class, () -> replica().read(read));
    assertThat(error.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    return error;
  }

  private StoreGrpc.StoreBlockingStub replica() {
    return cluster.stub(left).withDeadlineAfter(4, TimeUnit.SECONDS);
  }

  private static ReadRequest.Builder read() {
    return ReadRequest.newBuilder().addKeys(bytes("key"));
  }
}
