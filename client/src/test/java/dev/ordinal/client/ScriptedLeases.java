package dev.ordinal.client;

import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.LeaseGrantReply;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeReply;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** The leases of a {@link ModelJournal}, which end when they are revoked and not by time. */
public final class ScriptedLeases extends LeaseGrpc.LeaseImplBase {
  private final ModelJournal journal;
  private final AtomicInteger repeatedSigns = new AtomicInteger();
  private volatile Duration answerAfter = Duration.ZERO;
  private volatile Function<KeepAliveRequest, Status> judge = request -> Status.OK;

  ScriptedLeases(ModelJournal journal) {
    this.journal = journal;
  }

  /** Signs of life are heard at once and answered later. */
  public void answerAfter(Duration delay) {
    answerAfter = delay;
  }

  /** Ends a stream at the first request for which {@code next} returns an error. */
  public void judgeBy(Function<KeepAliveRequest, Status> next) {
    judge = next;
  }

  /** How many signs of life came on a stream that had brought one before. */
  public int repeatedSigns() {
    return repeatedSigns.get();
  }

  @Override
  public void grant(LeaseGrantRequest request, StreamObserver<LeaseGrantReply> replies) {
    journal.grant(request.getLease());
    replies.onNext(LeaseGrantReply.newBuilder().setLease(request.getLease()).build());
    replies.onCompleted();
  }

  @Override
  public void revoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeReply> replies) {
    journal.revoke(request.getLease());
    replies.onNext(LeaseRevokeReply.getDefaultInstance());
    replies.onCompleted();
  }

  @Override
  public StreamObserver<KeepAliveRequest> keepAlive(StreamObserver<KeepAliveReply> replies) {
    return new StreamObserver<>() {
      private boolean repeated;

      @Override
      public void onNext(KeepAliveRequest request) {
        Status verdict = judge.apply(request);
        if (!verdict.isOk()) {
          replies.onError(verdict.asRuntimeException());
          return;
        }
        if (repeated) {
          repeatedSigns.incrementAndGet();
        }
        repeated = true;
        KeepAliveReply.Builder reply = KeepAliveReply.newBuilder();
        request.getLeasesList().stream()
            .filter(lease -> !journal.hasLease(lease))
            .forEach(reply::addEndedLeases);
        // The call may have ended by then. The future keeps that error from a later test.
        var _ =
            CompletableFuture.runAsync(
                () -> replies.onNext(reply.build()),
                CompletableFuture.delayedExecutor(answerAfter.toMillis(), TimeUnit.MILLISECONDS));
      }

      @Override
      public void onError(Throwable error) {}

      @Override
      public void onCompleted() {
        replies.onCompleted();
      }
    };
  }
}
