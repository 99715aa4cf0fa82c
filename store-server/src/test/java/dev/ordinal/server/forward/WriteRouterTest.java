package dev.ordinal.server.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.peer.v1.ForwardReply;
import dev.ordinal.proto.peer.v1.ForwardRequest;
import dev.ordinal.proto.peer.v1.ForwardingGrpc;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.ForwardingErrors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.replica.ManualWatermark;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 forwards to a gRPC server that answers as each test tells it. */
class WriteRouterTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Outcome COMMITTED = new Outcome.Committed(7, List.of());
  private static final WriteResult DECIDED = new WriteResult.Decided(COMMITTED, 0);

  private final EventLoops loops = new EventLoops("test", 1);
  private final AtomicInteger leader = new AtomicInteger(2);
  private final AtomicBoolean isGone = new AtomicBoolean();
  private long connection = 1;
  private final ManualWatermark applied = new ManualWatermark();
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
  private final BlockingQueue<Write> submittedHere = new LinkedBlockingQueue<>();
  private final AtomicInteger handshakes = new AtomicInteger();

  /** How the other nodes end a handshake; null: they accept it. */
  private volatile @Nullable Status refusal;

  private Server others;
  private WriteRouter router;

  private record Received(int node, long id, StreamObserver<ForwardReply> call) {
    void answer(WriteResult result) {
      call.onNext(ForwardReply.newBuilder().addResults(ForwardingCodec.encode(id, result)).build());
    }

    void breakConnection() {
      call.onError(Status.UNAVAILABLE.asRuntimeException());
    }
  }

  private final class OtherNode implements StreamObserver<ForwardRequest> {
    private final StreamObserver<ForwardReply> replies;
    private int node;

    OtherNode(StreamObserver<ForwardReply> replies) {
      this.replies = replies;
    }

    @Override
    public void onNext(ForwardRequest request) {
      if (request.hasHello()) {
        node = request.getHello().getTo();
        Status refused = refusal;
        handshakes.incrementAndGet();
        if (refused == null) {
          replies.onNext(ForwardReply.getDefaultInstance());
        } else {
          replies.onError(refused.asRuntimeException());
        }
      }
      request.getBatchesList().stream()
          .flatMap(batch -> batch.getWritesList().stream())
          .forEach(write -> received.add(new Received(node, write.getId(), replies)));
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onCompleted() {}
  }

  @BeforeEach
  void start() throws IOException {
    others =
        NettyServerBuilder.forAddress(new HostPort("127.0.0.1", 0).socketAddress())
            .directExecutor()
            .addService(
                new ForwardingGrpc.ForwardingImplBase() {
                  @Override
                  public StreamObserver<ForwardRequest> forward(
                      StreamObserver<ForwardReply> replies) {
                    return new OtherNode(replies);
                  }
                })
            .build()
            .start();
    HostPort address = new HostPort("127.0.0.1", others.getPort());
    router =
        new WriteRouter(
            new WriteRouter.Local(
                1,
                leader::get,
                applied.watermark(),
                lease -> lease == 5,
                (_, writes) -> submittedHere.addAll(writes)),
            new LeaderLinks.Network(
                _ -> loops.dial(address, 1 << 20),
                node -> Hello.newBuilder().setTo(node).build(),
                loops.timer()));
  }

  @AfterEach
  void stop() {
    router.close();
    others.shutdownNow();
    loops.close();
  }

  /** Completes with the outcome, or with the reason of the failure. */
  private CompletableFuture<Object> write(Command command, Duration timeout) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    WriteCallback callback =
        new WriteCallback(result::complete, failure -> result.complete(failure.reason()));
    router.write(
        null,
        command,
        Waiter.of(new Sender("", connection), System.nanoTime(), timeout.toNanos(), isGone::get),
        callback);
    return result;
  }

  private CompletableFuture<Object> put() {
    return write(ForwardingTest.put("key"), LONG);
  }

  private Received next() {
    return Uninterruptibles.takeUninterruptibly(received);
  }

  private long count(WriteFigures.Event event) {
    return router.figures().count(event);
  }

  private static WriteResult failed(RequestFailure failure) {
    return new WriteResult.Failed(failure);
  }

  @Test
  void theAnswerWaitsUntilThisReplicaHasAppliedTheSlot() {
    CompletableFuture<Object> result = put();
    next().answer(new WriteResult.Decided(COMMITTED, 5));
    CompletableFuture<Object> later = put();
    next().answer(DECIDED);
    later.join();

    applied.grow(4);
    assertThat(result).isNotDone();
    applied.grow(5);
    assertThat(result).isCompletedWithValue(COMMITTED);
    assertThat(router.figures().pendingBytes()).isZero();
  }

  @Test
  void theConnectionOutlivesTheClientCallThatOpenedIt() throws Exception {
    CompletableFuture<Object> other;
    Received inFlight;
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      CompletableFuture<Object> first = call.call(this::put);
      next().answer(DECIDED);
      first.join();
      other = put();
      inFlight = next();
    }
    inFlight.answer(DECIDED);

    assertThat(other.join()).isEqualTo(COMMITTED);
    assertThat(handshakes).hasValue(1);
  }

  @Test
  void aWriteThatSurelyHadNoEffectFollowsTheLeader() {
    CompletableFuture<Object> result = put();
    next().answer(failed(Errors.overloaded("requests", 1, 1)));
    next().answer(new WriteResult.Decided(new Outcome.SlotFull(), 0));
    Received third = next();
    leader.set(3);
    third.answer(failed(ForwardingErrors.noLeader("it has resigned")));
    Received fourth = next();
    leader.set(1);
    fourth.answer(failed(ForwardingErrors.noLeader("it has resigned")));
    Uninterruptibles.takeUninterruptibly(submittedHere).result().accept(DECIDED);

    assertThat(fourth.node()).isEqualTo(3);
    assertThat(result.join()).isEqualTo(COMMITTED);
  }

  @Test
  void aBrokenConnectionLeavesASentWriteUndeterminedAndItIsNotSentAgain() {
    CompletableFuture<Object> lost = put();
    next().breakConnection();
    assertThat(lost.join()).isEqualTo(ErrorReason.UNDETERMINED);

    CompletableFuture<Object> later = put();
    next().answer(DECIDED);
    assertThat(later.join()).isEqualTo(COMMITTED);
    assertThat(count(WriteFigures.Event.FORWARDED)).isEqualTo(2);
  }

  @Test
  void aRenewalIsSentAgainEvenIfItWasUndetermined() {
    CompletableFuture<Object> renewal = write(new Command.KeepAlive(List.of(1L), List.of()), LONG);
    next().breakConnection();
    Outcome renewed = new Outcome.KeptAlive(List.of(), List.of());
    next().answer(new WriteResult.Decided(renewed, 0));

    assertThat(renewal.join()).isEqualTo(renewed);
  }

  @Test
  void aRenewalOfAKnownLeaseDoesNotWaitForThisReplicaToApplyIt() {
    CompletableFuture<Object> renewal = write(new Command.KeepAlive(List.of(5L), List.of()), LONG);
    Outcome renewed = new Outcome.KeptAlive(List.of(), List.of());
    next().answer(new WriteResult.Decided(renewed, 1_000));

    assertThat(renewal.join()).isEqualTo(renewed);
  }

  @Test
  void aWriteThatNobodyAwaitsIsNotSentAgain() {
    CompletableFuture<Object> result = write(ForwardingTest.put("key"), Duration.ofDays(1));
    Received first = next();
    isGone.set(true);
    first.answer(new WriteResult.Failed(Errors.overloaded("commands", 1, 1)));

    assertThat(result.join()).isEqualTo(ErrorReason.OVERLOADED);
    assertThat(count(WriteFigures.Event.FORWARDED)).isEqualTo(1);
  }

  @Test
  void aSilentFormerLeaderLeavesItsWritesUndeterminedBeforeTheirTimeout() {
    CompletableFuture<Object> result = write(ForwardingTest.put("key"), Duration.ofDays(1));
    next();
    leader.set(3);

    assertThat(result.join()).isEqualTo(ErrorReason.UNDETERMINED);
    assertThat(count(WriteFigures.Event.FORWARDED)).isEqualTo(1);
  }

  @Test
  void writesWaitThroughRefusedHandshakesAndThenTravelTogether() {
    refusal = Status.UNAVAILABLE;
    List<CompletableFuture<Object>> results = IntStream.range(0, 100).mapToObj(_ -> put()).toList();
    await().until(() -> handshakes.get() > 1);
    refusal = null;
    results.forEach(_ -> next().answer(DECIDED));

    assertThat(results).allMatch(result -> result.join().equals(COMMITTED));
    assertThat(count(WriteFigures.Event.FORWARDED)).isEqualTo(100);
    assertThat(count(WriteFigures.Event.BATCH)).isLessThan(10);
  }

  @Test
  void aTimeoutTellsWhetherTheWriteMayStillTakeEffect() {
    leader.set(0);
    assertThat(write(ForwardingTest.put("unsent"), Duration.ZERO).join())
        .isEqualTo(ErrorReason.NOT_LEADER);
    leader.set(1);
    assertThat(write(ForwardingTest.put("sent"), Duration.ofMillis(200)).join())
        .isEqualTo(submittedHere.isEmpty() ? ErrorReason.NOT_LEADER : ErrorReason.UNDETERMINED);
    assertThat(submittedHere).hasSizeLessThan(2);
  }

  @Test
  void aWriteBeyondTheBoundIsRefusedAtOnceAndClosingAnswersTheRest() {
    leader.set(0);
    List<CompletableFuture<Object>> waiting =
        IntStream.range(0, WriteFigures.PENDING_MAX).mapToObj(_ -> put()).toList();

    assertThat(put()).isCompletedWithValue(ErrorReason.OVERLOADED);
    connection = 2;
    assertThat(put()).as("the write of a light client").isNotDone();
    router.close();
    assertThat(waiting).allMatch(result -> result.join() == ErrorReason.NOT_LEADER);
    assertThat(router.figures().pending()).isZero();
  }
}
