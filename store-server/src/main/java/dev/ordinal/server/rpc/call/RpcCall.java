package dev.ordinal.server.rpc.call;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request, as its service sees it. An exception from any of its steps, on any
 * thread, is sent to the client as an error.
 */
public final class RpcCall<R> {
  /** What all calls of a replica share. */
  public record Backend(
      StoreApi store, Authorizer access, LeaderHints leaders, ReadPool pool, Replies replies) {}

  private final Backend backend;
  private final ServerCallStreamObserver<R> reply;
  private final @Nullable AuthorizedCall caller = CurrentCall.caller();
  private final CallFlow flow = CallFlow.current();
  private final Context context = Context.current();

  /**
   * The last order ID before the service checks any right. The call's commands take no effect if a
   * rule changes after it.
   */
  private final long authorizedAt;

  /** Must be created on the thread that receives the request. */
  public RpcCall(Backend backend, StreamObserver<R> reply) {
    this.backend = backend;
    this.reply = Replies.ignoringCancellation(reply);
    this.authorizedAt = backend.store.lastOrder();
  }

  /** Null: no rules existed when the call began. */
  public @Nullable AuthorizedCall caller() {
    return caller;
  }

  public boolean mayRead(Key key) {
    return backend.access.mayRead(caller, key);
  }

  public long history() {
    return backend.store.status().head().history();
  }

  public boolean isCancelled() {
    return reply.isCancelled();
  }

  /** Runs {@code step} if the caller may still make this call. */
  public void run(Runnable step) {
    backend.replies.guarded(
        reply,
        () -> {
          if (backend.access.isStillAllowed(caller)) {
            step.run();
          }
        });
  }

  /** Sends a message that is not the last one. */
  public void send(R message) {
    reply.onNext(message);
  }

  public void answer(R message) {
    reply.onNext(message);
    reply.onCompleted();
  }

  /** As {@link CallFlow#isOpen}. */
  public boolean isOpen(TrafficClass traffic) {
    return flow.isOpen(traffic);
  }

  /** As {@link ReadPool#admit}. */
  public void admit() {
    backend.pool.admit(reply);
  }

  /** As {@link ReadPool#run}. */
  public void inPool(TrafficClass traffic, Runnable step) {
    backend.pool.run(traffic, flow, () -> run(step));
  }

  /** Runs {@code step} with the order ID to read at, as soon as this replica has applied it. */
  public void read(ReadConsistency consistency, long history, LongConsumer step) {
    backend.store.read(
        consistency,
        history,
        CurrentCall.readDeadline(backend.store().health().patience()),
        new ReadCallback(order -> run(() -> step.accept(order)), this::fail));
  }

  /** Answers after this replica has applied everything that was decided before the call. */
  public void answerLinearizably(TrafficClass traffic, LongFunction<R> answer) {
    admit();
    read(
        ReadConsistency.LINEARIZABLE,
        0,
        order -> inPool(traffic, () -> answer(answer.apply(order))));
  }

  /**
   * A callback that answers with the result of a change, even if the caller has lost its right by
   * then.
   */
  public <T> Consumer<T> answering(Function<T, R> answer) {
    return result -> backend.replies.guarded(reply, () -> answer(answer.apply(result)));
  }

  /** Submits {@code commands} for one slot, and answers with the outcome of the first. */
  public void propose(List<Command.Builder> commands, Function<Outcome, R> answer) {
    propose(commands, new IdentityQuotas.Amounts(), answer);
  }

  /** The same for commands that may add {@code amounts} to what the caller has in the state. */
  public void propose(
      List<Command.Builder> commands, IdentityQuotas.Amounts amounts, Function<Outcome, R> answer) {
    List<Payload> encoded =
        commands.stream().map(command -> Payload.wrap(command.build().toByteArray())).toList();
    Waiter waiter = CurrentCall.waiter(context);
    backend.store.submitCommands(
        caller,
        new CommandGroup(encoded, authorizedAt, amounts),
        new PendingCommit() {
          @Override
          protected Waiter waiter() {
            return waiter;
          }

          @Override
          protected void onOutcome(Outcome outcome) {
            answering(answer).accept(outcome);
          }

          @Override
          protected void onRejected(RequestFailure failure) {
            fail(failure);
          }

          @Override
          protected void onNoOutcome(RequestAnswer failure) {
            fail(Errors.of(failure, Origin.NONE, backend.leaders));
          }
        });
  }

  private void fail(RequestFailure failure) {
    reply.onError(Replies.toGrpc(failure));
  }

  /** Throws the error for the caller unless {@code outcome} is a {@code success}. */
  public <O extends Outcome> O expect(Class<O> success, Outcome outcome) {
    if (!success.isInstance(outcome)) {
      throw Errors.of(outcome, Origin.NONE, history());
    }
    return success.cast(outcome);
  }
}
