package dev.ordinal.server.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.server.replica.Caller;
import dev.ordinal.server.replica.Counts;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.wire.CommitFrames;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

/** One transaction, one call. */
final class CommitUnary implements ServerCalls.UnaryMethod<byte[], CommitReply> {
  private final StoreReplica replica;
  private final Leaders leaders;
  private final Authorizer access;
  private final QuotaCheck quota;
  private final long history;

  CommitUnary(StoreReplica replica, Leaders leaders, Authorizer access, QuotaCheck quota) {
    this.replica = replica;
    this.leaders = leaders;
    this.access = access;
    this.quota = quota;
    this.history = replica.journal().head().history();
  }

  @Override
  public void invoke(byte[] request, StreamObserver<CommitReply> reply) {
    long began = System.nanoTime();
    submit(request, reply);
    replica.counts().spent(Counts.Stage.RECEIVE, began);
  }

  private void submit(byte[] request, StreamObserver<CommitReply> reply) {
    Payload encoded;
    try {
      encoded = access.judgedNow(CommitFrames.ofRequest(request), replica.progress());
    } catch (InvalidProtocolBufferException e) {
      reply.onError(Errors.malformed("not an encoded CommitRequest"));
      return;
    }
    switch (CommandCodec.decodeSent(encoded.bytes())) {
      case Command.Submit submit -> {
        try {
          access.requireRight(AuthorizedCall.current(), submit.transaction());
        } catch (StatusRuntimeException e) {
          reply.onError(e);
          return;
        }
        propose(encoded, submit, reply);
      }
      case Command.Malformed malformed -> reply.onError(Errors.of(malformed));
      case Command.OpenSession _,
          Command.CloseSession _,
          Command.GrantLease _,
          Command.RevokeLease _,
          Command.KeepAlive _,
          Command.Tick _,
          Command.Barrier _,
          Command.Judged _,
          Command.Configure _,
          Command.Retain _ ->
          throw new IllegalStateException("a commit is a transaction");
    }
  }

  private void propose(Payload encoded, Command.Submit submit, StreamObserver<CommitReply> reply) {
    Call call = new Call(submit.transaction().origin(), reply);
    QuotaCheck.Held held = quota.check(submit.transaction(), encoded);
    if (held == null) {
      replica.propose(encoded, submit, call);
      return;
    }
    // The repeat of a transaction that has committed still gets its outcome.
    Outcome known = replica.foregone(submit);
    if (known != null) {
      call.decided(known);
    } else {
      reply.onError(Errors.of(held));
    }
  }

  private final class Call implements Caller.OfOne {
    private final Origin origin;
    private final StreamObserver<CommitReply> reply;

    Call(Origin origin, StreamObserver<CommitReply> reply) {
      this.origin = origin;
      this.reply = Replies.forgiving(reply);
    }

    @Override
    public void decided(Outcome outcome) {
      if (outcome instanceof Outcome.Committed committed) {
        reply.onNext(
            CommitReply.newBuilder()
                .setCommitted(OutcomeCodec.toMessage(committed))
                .setHistory(history)
                .build());
        reply.onCompleted();
      } else {
        reply.onError(Errors.of(outcome, origin, history));
      }
    }

    @Override
    public void refused(RequestAnswer verdict) {
      reply.onError(Errors.of(verdict, origin, leaders));
    }
  }
}
