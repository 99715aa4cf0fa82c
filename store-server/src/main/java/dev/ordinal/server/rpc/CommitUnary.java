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
import org.jspecify.annotations.Nullable;

/** One transaction, one call. */
final class CommitUnary implements ServerCalls.UnaryMethod<byte[], CommitReply> {
  private final StoreReplica replica;
  private final Leaders leaders;
  private final Authorizer access;
  private final QuotaCheck quota;
  private final CommitGate gate;
  private final long history;

  CommitUnary(StoreReplica replica, Leaders leaders, Authorizer access, QuotaCheck quota) {
    this.replica = replica;
    this.leaders = leaders;
    this.access = access;
    this.quota = quota;
    this.gate = new CommitGate(replica.journal(), access);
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
      case Command.Submit submit -> propose(encoded, submit, reply);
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

  private void propose(Payload encoded, Command.Submit sent, StreamObserver<CommitReply> reply) {
    AuthorizedCall author = AuthorizedCall.current();
    CommitGate.Checked checked;
    try {
      checked = gate.check(author, encoded, sent);
    } catch (StatusRuntimeException e) {
      reply.onError(e);
      return;
    }
    Origin origin = sent.transaction().origin();
    Quotas.Reservation held;
    try {
      held = reserve(author, checked);
    } catch (StatusRuntimeException e) {
      // The repeat of a transaction that has committed still gets its outcome.
      Outcome known = replica.foregone(checked.submit());
      if (known == null) {
        reply.onError(e);
      } else {
        new Call(origin, Quotas.Reservation.NONE, reply).decided(known);
      }
      return;
    }
    replica.propose(checked.encoded(), checked.submit(), new Call(origin, held, reply));
  }

  /** Throws what the author is told if the store's quota or its own share has no room. */
  private Quotas.Reservation reserve(@Nullable AuthorizedCall author, CommitGate.Checked checked) {
    QuotaCheck.Held held = quota.check(checked.submit().transaction(), checked.encoded());
    if (held != null) {
      throw Errors.of(held);
    }
    return gate.reserve(author, checked);
  }

  private final class Call implements Caller.OfOne {
    private final Origin origin;
    private final Quotas.Reservation held;
    private final StreamObserver<CommitReply> reply;

    Call(Origin origin, Quotas.Reservation held, StreamObserver<CommitReply> reply) {
      this.origin = origin;
      this.held = held;
      this.reply = Replies.forgiving(reply);
    }

    @Override
    public void decided(Outcome outcome) {
      held.release();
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
      held.release();
      reply.onError(Errors.of(verdict, origin, leaders));
    }
  }
}
