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
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request, as its service sees it. Whatever a step of it throws, on whichever
 * thread, is what the caller is told.
 */
public final class RpcCall<R> {
  /** What all calls of a replica share. */
  public record Backend(
      StoreApi store, Authorizer access, LeaderHints leaders, ReadPool pool, Replies replies) {}

  private final Backend backend;
  private final ServerCallStreamObserver<R> reply;
  private final @Nullable AuthorizedCall caller = CurrentCall.caller();
  private final CallFlow flow = CallFlow.current();

  /**
   * Read before the service looks at any right: what the call proposes takes no effect if a rule
   * has changed after this order ID.
   */
  private final long authorizedAt;

  /** Made on the thread on which the request comes in. */
  public RpcCall(Backend backend, StreamObserver<R> reply) {
    this.backend = backend;
    this.reply = Replies.forgiving(reply);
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
          if (backend.access.mayGoOn(caller)) {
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
        CurrentCall.readDeadline(),
        new ReadCallback(order -> run(() -> step.accept(order)), this::fail));
  }

  /** Answers at an order ID that holds whatever was decided when the call came. */
  public void answerLinearizably(TrafficClass traffic, LongFunction<R> answer) {
    admit();
    read(
        ReadConsistency.LINEARIZABLE,
        0,
        order -> inPool(traffic, () -> answer(answer.apply(order))));
  }

  /** A callback that answers with the result of a change, whatever the rules say by then. */
  public <T> Consumer<T> answering(Function<T, R> answer) {
    return result -> backend.replies.guarded(reply, () -> answer(answer.apply(result)));
  }

  /** Puts {@code commands} into one slot, and answers what became of the first. */
  public void propose(List<Command.Builder> commands, Function<Outcome, R> answer) {
    propose(commands, new IdentityQuotas.Amounts(), answer);
  }

  /** The same for commands that may add {@code amounts} to what the caller has in the state. */
  public void propose(
      List<Command.Builder> commands, IdentityQuotas.Amounts amounts, Function<Outcome, R> answer) {
    List<Payload> encoded =
        commands.stream().map(command -> Payload.wrap(command.build().toByteArray())).toList();
    backend.store.submitCommands(
        caller,
        new CommandGroup(encoded, authorizedAt, amounts),
        new PendingCommit() {
          @Override
          protected void onOutcome(Outcome outcome) {
            answering(answer).accept(outcome);
          }

          @Override
          protected void onRejected(RequestFailure failure) {
            fail(failure);
          }

          @Override
          protected void onConsensusFailure(RequestAnswer failure) {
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
