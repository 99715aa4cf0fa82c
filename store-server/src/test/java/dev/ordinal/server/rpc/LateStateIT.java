package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.proto.store.v1.Bounded;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.replica.CommitCounters;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.HeldState;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower hears and logs everything, and cannot write its state for a while. */
@Tag("store")
class LateStateIT {
  /** What is written to the state waits for this. */
  private final HeldState disk = new HeldState();

  private TestCluster cluster;
  private int late;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3, HeldState::applyingApart);
    late = cluster.aFollower();
    cluster.stop(late);
    cluster.start(late, disk);
    int _ = cluster.awaitLeader();
  }

  @AfterEach
  void stop() {
    disk.release();
    cluster.close();
  }

  @Test
  void aBoundedReadTakesNoOldStateForAYoungOne() {
    disk.hold();
    long order =
        cluster
            .stub(cluster.awaitLeader())
            .commit(commit(transaction(put("key", "value"))))
            .getCommitted()
            .getOrder();
    // The first that hears a leader's word waits for it; the next finds it young, and not yet seen.
    await().until(this::refusal, "REPLICA_BEHIND"::equals);
    assertThat(refusal()).isEqualTo("REPLICA_BEHIND");

    disk.release();
    assertThat(cluster.stub(late).read(bounded()).getOrder()).isGreaterThanOrEqualTo(order);
  }

  @Test
  void aReadIsNotAnsweredOnceRulesAreKnownThatNobodyHeldAgainstIt() {
    disk.hold();
    int leader = cluster.awaitLeader();
    var _ = cluster.stub(leader).commit(commit(transaction(put("key", "value"))));
    AccessChanges.add(cluster.channel(leader), AccessChanges.administeredBy("admin"));
    ReadRequest current =
        ReadRequest.newBuilder()
            .addKeys(bytes("key"))
            .setLinearizable(Linearizable.getDefaultInstance())
            .build();
    var answer =
        StoreGrpc.newFutureStub(cluster.channel(late))
            .withDeadlineAfter(1, TimeUnit.MINUTES)
            .read(current);
    assertThat(refusal()).as("what came later is answered first").isEqualTo("REPLICA_BEHIND");

    disk.release();
    ExecutionException refused = catchThrowableOfType(ExecutionException.class, answer::get);
    assertThat(refused.getCause())
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            cause -> assertThat(reason(cause)).isEqualTo("RULES_CHANGED"));
  }

  @Test
  void aLeaderThatHasYetToApplyTheFirstRuleLetsNothingPastIt() {
    int leader = cluster.awaitLeader();
    var _ = cluster.stub(leader).commit(commit(transaction(put("key", "value"))));
    await().until(() -> cluster.server(late).replica().progress().order() == 1);
    disk.hold();
    AccessChanges.add(cluster.channel(leader), AccessChanges.administeredBy("admin"));
    await()
        .until(() -> {
          cluster.server(leader).replica().transfer(late, _ -> {});
          return cluster.server(late).replica().consensus().role() == ReplicaView.Role.LEADER;
        });
    var ended =
        LeaseGrpc.newFutureStub(cluster.channel(late))
            .withDeadlineAfter(1, TimeUnit.MINUTES)
            .revoke(LeaseRevokeRequest.newBuilder().setLease(7).build());
    var committed =
        StoreGrpc.newFutureStub(cluster.channel(late))
            .withDeadlineAfter(1, TimeUnit.MINUTES)
            .commit(commit(transaction(put("key", "by nobody"))));
    await()
        .until(
            () -> cluster.server(late).replica().counts().nanos(CommitCounters.Stage.RECEIVE) > 0);

    disk.release();
    assertThat(List.of(ended, committed))
        .allSatisfy(call -> {
          ExecutionException refused = catchThrowableOfType(ExecutionException.class, call::get);
          assertThat(refused.getCause())
              .isInstanceOfSatisfying(
                  StatusRuntimeException.class,
                  cause -> assertThat(reason(cause)).isEqualTo("RULES_CHANGED"));
        });
  }

  private String refusal() {
    return reason(
        catchThrowableOfType(
            StatusRuntimeException.class,
            () -> cluster.stub(late).withDeadlineAfter(4, TimeUnit.SECONDS).read(bounded())));
  }

  private static ReadRequest bounded() {
    return ReadRequest.newBuilder()
        .addKeys(bytes("key"))
        .setBounded(Bounded.newBuilder().setAgeMillisMax(60_000))
        .build();
  }
}
