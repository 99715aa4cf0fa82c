package dev.ordinal.server.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.peer.v1.ForwardRequest;
import dev.ordinal.proto.peer.v1.ForwardedCaller;
import dev.ordinal.proto.peer.v1.ForwardingGrpc;
import dev.ordinal.proto.store.v1.LimitExceeded;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Writes at the followers of three real replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForwardingTest {
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private StoreApi follower() {
    return cluster.server(cluster.aFollower()).api();
  }

  static Command put(String key) {
    return new Command.Submit(
        Transaction.blind(List.of(new Operation.Put(Key.of(key), Value.of("v"), true))));
  }

  /** Completes with the outcome or with the failure. */
  private static CompletableFuture<Object> write(
      StoreApi store, @Nullable AuthorizedCall author, Command command) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    store.write(
        author,
        command,
        Waiter.of(
            new Sender("", 1), System.nanoTime(), Duration.ofMinutes(1).toNanos(), () -> false),
        new WriteCallback(result::complete, result::complete));
    return result;
  }

  private static @Nullable Version latest(StoreApi store, String key) {
    return store.snapshots().get(Key.of(key), store.lastOrder());
  }

  @Test
  void aFollowerShowsEachWriteWhenItAnswers() {
    StoreApi store = follower();

    List<CompletableFuture<Boolean>> shown =
        IntStream.range(0, 200)
            .mapToObj(i ->
                write(store, null, put("shown/" + i))
                    .thenApply(_ -> latest(store, "shown/" + i) != null))
            .toList();

    assertThat(shown).allMatch(CompletableFuture::join);
  }

  @Test
  void leasesAreGrantedRenewedAndRevokedAtAFollower() {
    StoreApi store = follower();

    assertThat(write(store, null, new Command.GrantLease(7, 60_000)).join())
        .isEqualTo(new Outcome.LeaseGranted(7, 60_000));
    assertThat(store.leases()).containsExactly(7L);
    assertThat(write(store, null, new Command.KeepAlive(List.of(7L, 8L), List.of())).join())
        .isEqualTo(new Outcome.KeptAlive(List.of(8L), List.of()));
    assertThat(write(store, null, new Command.RevokeLease(7)).join())
        .isInstanceOf(Outcome.LeaseRevoked.class);
    assertThat(store.lease(null, 7)).isNull();
  }

  @Test
  void theLeadersRefusalArrivesWithItsReasonAndDetails() {
    assertThat(write(follower(), null, put(Reserved.RULE_PREFIX + "enforced")).join())
        .isInstanceOfSatisfying(
            RequestFailure.class, it -> assertThat(it.reason()).isEqualTo(ErrorReason.DENIED));
    assertThat(write(follower(), null, put("k".repeat(5_000))).join())
        .isInstanceOfSatisfying(
            RequestFailure.class,
            it -> assertThat(it.details()).singleElement().isInstanceOf(LimitExceeded.class));
  }

  @Test
  void theRecordNamesTheClientAndNotTheFollower() {
    StoreApi store = follower();
    AuthorizedCall alice =
        ForwardingCodec.decode(
            ForwardedCaller.newBuilder()
                .setIdentity("alice")
                .setUntilMillis(Long.MAX_VALUE)
                .build());

    try (Subscription records =
        store.subscribe(Selection.EVERYTHING, OptionalLong.of(store.lastOrder()), () -> {})) {
      write(store, alice, put("by-alice")).join();

      var next = (FeedEvent.Records) Objects.requireNonNull(records.next());
      assertThat(next.records().getLast().origin().stamp().caller()).isEqualTo("alice");
    }
  }

  @Test
  void aCallerThatIsNoMemberIsRefusedBeforeItsWriteIsRead() {
    int leader = cluster.awaitLeader();
    ForwardRequest.Builder request = ForwardRequest.newBuilder();
    request
        .addBatchesBuilder()
        .addWritesBuilder()
        .setCommand(ByteString.copyFrom(CommandEncoder.encode(put("stranger"))))
        .setIsTransaction(true);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(cluster.members().member(leader).peers().socketAddress())
            .usePlaintext()
            .build();
    try {
      assertThatThrownBy(() ->
              ClientCalls.blockingUnaryCall(
                  channel, ForwardingGrpc.getForwardMethod(), CallOptions.DEFAULT, request.build()))
          .hasMessageStartingWith("FAILED_PRECONDITION");
    } finally {
      channel.shutdownNow();
    }
    StoreApi store = follower();
    write(store, null, put("barrier")).join();
    assertThat(latest(store, "stranger")).isNull();
  }

  @Test
  void noWriteIsAppliedTwiceWhileTheLeaderChanges() {
    List<CompletableFuture<Object>> results = new ArrayList<>();
    for (int round = 0; round < 4; round++) {
      int next = cluster.aFollower();
      CompletableFuture<RequestAnswer> moved = new CompletableFuture<>();
      cluster.server(cluster.awaitLeader()).api().transferLeadership(next, moved::complete);
      for (int i = 0; i < 150; i++) {
        StoreApi store = cluster.server(1 + i % 3).api();
        results.add(write(store, null, put("once/" + results.size())));
      }
      moved.join();
    }
    results.forEach(CompletableFuture::join);
    StoreApi store = follower();
    write(store, null, put("barrier")).join();

    for (int i = 0; i < results.size(); i++) {
      Version version = latest(store, "once/" + i);
      if (results.get(i).join() instanceof RequestFailure failure) {
        assertThat(failure.reason()).isEqualTo(ErrorReason.UNDETERMINED);
      } else {
        assertThat(version).isNotNull();
      }
      assertThat(version == null ? 1 : version.age().writes()).isEqualTo(1);
    }
  }
}
