package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.ListenableFuture;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica with capacity for few reads has lost its only companion, and with it every leader. */
class ReadsUnderWayIT {
  private static final int READS_MAX = 8;
  private static final long BEYOND = 1_000_000;

  private TestCluster cluster;
  private int left;
  private int gone;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 2, ReadsUnderWayIT::narrow);
    gone = cluster.awaitLeader();
    left = cluster.aFollower();
    cluster.stop(gone);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static ServerConfig narrow(ServerConfig config) {
    ServerConfig.ClientLimits usual = config.clientLimits();
    ServerConfig.ClientLimits narrow =
        new ServerConfig.ClientLimits(
            usual.streamCredit(), 1, READS_MAX, usual.subscribersMax(), usual.shares());
    return new ServerConfig(
        config.node(),
        config.addressing(),
        config.consensus(),
        config.memory(),
        narrow,
        config.tls(),
        config.etcd(),
        config.processors(),
        config.poolMetrics());
  }

  @Test
  void readsThatWaitForALeaderHoldUpNoOthersAndAreAllServed() {
    List<ListenableFuture<ReadReply>> waiting = fill(linearizable());
    assertThat(cluster.stub(left).read(read().build())).isNotNull();
    assertThat(waiting).noneMatch(ListenableFuture::isDone);

    cluster.start(gone);
    assertThat(waiting).allSatisfy(read -> assertThat(read.get()).isNotNull());
  }

  @Test
  void whoLeavesMakesRoom() {
    fill(read().setAt(BEYOND).build()).forEach(read -> read.cancel(true));
    await().untilAsserted(() -> assertThat(refusal(linearizable())).isEqualTo("NOT_CONFIRMED"));
  }

  /** As many reads as there is capacity for, all of which wait. */
  private List<ListenableFuture<ReadReply>> fill(ReadRequest read) {
    StoreGrpc.StoreFutureStub stub =
        StoreGrpc.newFutureStub(cluster.channel(left)).withDeadlineAfter(2, TimeUnit.MINUTES);
    List<ListenableFuture<ReadReply>> waiting =
        Stream.generate(() -> stub.read(read)).limit(READS_MAX).toList();
    assertThat(refusal(read)).isEqualTo("OVERLOADED");
    return waiting;
  }

  private String refusal(ReadRequest read) {
    StoreGrpc.StoreBlockingStub stub = cluster.stub(left).withDeadlineAfter(4, TimeUnit.SECONDS);
    return reason(catchThrowableOfType(StatusRuntimeException.class, () -> stub.read(read)));
  }

  private static ReadRequest linearizable() {
    return read().setLinearizable(Linearizable.getDefaultInstance()).build();
  }

  private static ReadRequest.Builder read() {
    return ReadRequest.newBuilder().addKeys(bytes("key"));
  }
}
