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
import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.proto.store.v1.Bounded;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.replica.CommitCounters;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.StatusRuntimeException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower hears and logs everything, and cannot write its state for a while. */
class LateStateTest {
  /** What is written to the state waits for this. */
  private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

  private TestCluster cluster;
  private int late;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3, LateStateTest::applyingApart);
    late = cluster.aFollower();
    cluster.stop(late);
    cluster.start(late, new HeldState());
    int _ = cluster.awaitLeader();
  }

  @AfterEach
  void stop() {
    disk.complete(null);
    cluster.close();
  }

  @Test
  void aBoundedReadTakesNoOldStateForAYoungOne() {
    disk = new CompletableFuture<>();
    long order =
        cluster
            .stub(cluster.awaitLeader())
            .commit(commit(transaction(put("key", "value"))))
            .getCommitted()
            .getOrder();
    // The first that hears a leader's word waits for it; the next finds it young, and not yet seen.
    await().until(this::refusal, "REPLICA_BEHIND"::equals);
    assertThat(refusal()).isEqualTo("REPLICA_BEHIND");

    disk.complete(null);
    assertThat(cluster.stub(late).read(bounded()).getOrder()).isGreaterThanOrEqualTo(order);
  }

  @Test
  void aReadIsNotAnsweredOnceRulesAreKnownThatNobodyHeldAgainstIt() {
    disk = new CompletableFuture<>();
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

    disk.complete(null);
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
    disk = new CompletableFuture<>();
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

    disk.complete(null);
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

  /** Who decides must not wait for who applies. */
  private static ServerConfig applyingApart(ServerConfig config) {
    ServerConfig.Consensus usual = config.consensus();
    return new ServerConfig(
        config.node(),
        config.addressing(),
        new ServerConfig.Consensus(
            usual.tick(),
            usual.timing(),
            usual.queue(),
            usual.logBytesMax(),
            usual.rates(),
            Threading.SEPARATE),
        config.profile(),
        config.clientLimits(),
        config.tls());
  }

  /** A state that is written when {@link #disk} lets it be. */
  private final class HeldState implements Stores {
    @Override
    public StateStore state(StateStore state) {
      return (StateStore)
          Proxy.newProxyInstance(
              StateStore.class.getClassLoader(),
              new Class<?>[] {StateStore.class},
              (_, method, arguments) -> {
                if (method.getName().equals("write")) {
                  Void _ = disk.join();
                }
                try {
                  return method.invoke(state, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getTargetException();
                }
              });
    }
  }
}
