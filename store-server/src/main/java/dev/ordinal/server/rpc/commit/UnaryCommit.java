package dev.ordinal.server.rpc.commit;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.replica.CommitCounters;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.Replies;
import dev.ordinal.server.wire.CommitFrames;
import io.grpc.Context;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/** The method {@code Commit}: one transaction per call. */
public final class UnaryCommit implements ServerCalls.UnaryMethod<byte[], CommitReply> {
  private final StoreApi store;
  private final LeaderHints leaders;
  private final Authorizer access;
  private final CommitCounters counts;
  private final long history;

  public UnaryCommit(
      StoreApi store, LeaderHints leaders, Authorizer access, CommitCounters counts) {
    this.store = store;
    this.leaders = leaders;
    this.access = access;
    this.counts = counts;
    this.history = store.status().head().history();
  }

  @Override
  public void invoke(byte[] request, StreamObserver<CommitReply> reply) {
    long began = System.nanoTime();
    Call call = new Call(reply, request.length);
    try {
      Payload transaction = CommitFrames.ofRequest(request);
      counts.spent(CommitCounters.Stage.RECEIVE, began);
      store.submit(call.caller, transaction, call);
    } catch (InvalidProtocolBufferException e) {
      call.fail(Errors.malformed("not an encoded CommitRequest"));
    }
  }

  private final class Call extends PendingCommit {
    private final StreamObserver<CommitReply> reply;
    private final @Nullable AuthorizedCall caller = CurrentCall.caller();
    private final Waiter waiter = CurrentCall.waiter(Context.current());
    private final int bytes;
    private Origin origin = Origin.NONE;

    Call(StreamObserver<CommitReply> reply, int bytes) {
      this.bytes = bytes;
      this.reply = Replies.ignoringCancellation(reply);
    }

    @Override
    protected Waiter waiter() {
      return waiter;
    }

    @Override
    protected void onDecoded(Transaction transaction) {
      origin = transaction.origin();
    }

    @Override
    protected void onOutcome(Outcome whole) {
      Outcome outcome = access.shownTo(caller, whole);
      if (outcome instanceof Outcome.Committed committed) {
        succeed(
            CommitReply.newBuilder()
                .setCommitted(OutcomeCodec.toMessage(committed).getCommitted()));
      } else if (outcome instanceof Outcome.Evaluated evaluated) {
        succeed(CommitReply.newBuilder().setEvaluated(OutcomeCodec.toMessage(evaluated)));
      } else {
        fail(Errors.of(outcome, origin, history));
      }
    }

    private void succeed(CommitReply.Builder message) {
      reply.onNext(message.setHistory(history).build());
      reply.onCompleted();
    }

    @Override
    protected void onRejected(RequestFailure failure) {
      fail(failure);
    }

    @Override
    protected void onNoOutcome(RequestAnswer answer) {
      fail(Errors.of(answer, origin, leaders));
    }

    void fail(RequestFailure failure) {
      reply.onError(Replies.toGrpc(failure.ofSize(bytes)));
    }
  }
}
