package dev.ordinal.server.rpc;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command.Malformed;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.leader.LogProposal;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.replica.SlotProposal;
import dev.ordinal.server.replica.StoreReplica;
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
final class Exchange<R> {
  /** What all calls of a replica share. */
  record Backend(
      StoreReplica replica,
      Authorizer access,
      Leaders leaders,
      ReadCoordinator reads,
      ReadPool pool,
      Replies replies) {}

  private final Backend backend;
  private final ServerCallStreamObserver<R> reply;
  private final @Nullable AuthorizedCall caller = AuthorizedCall.current();
  private final CallFlow flow = CallFlow.current();

  /**
   * Read before the service looks at any right: what the call proposes takes no effect if a rule
   * has changed after this order ID.
   */
  private final long judgedAt;

  /** Made on the thread on which the request comes in. */
  Exchange(Backend backend, StreamObserver<R> reply) {
    this.backend = backend;
    this.reply = Replies.forgiving(reply);
    this.judgedAt = backend.replica.progress().order();
  }

  /** Null: no rules existed when the call began. */
  @Nullable AuthorizedCall caller() {
    return caller;
  }

  boolean mayRead(Key key) {
    return backend.access.mayRead(caller, key);
  }

  long history() {
    return backend.replica.journal().head().history();
  }

  boolean isCancelled() {
    return reply.isCancelled();
  }

  /** Runs {@code step} if the caller may still make this call. */
  void run(Runnable step) {
    backend.replies.guarded(
        reply,
        () -> {
          if (backend.access.mayGoOn(caller)) {
            step.run();
          }
        });
  }

  /** Sends a message that is not the last one. */
  void send(R message) {
    reply.onNext(message);
  }

  void answer(R message) {
    reply.onNext(message);
    reply.onCompleted();
  }

  /** As {@link CallFlow#isOpen}. */
  boolean isOpen(TrafficClass traffic) {
    return flow.isOpen(traffic);
  }

  /** As {@link ReadPool#admit}. */
  void admit() {
    backend.pool.admit(reply);
  }

  /** As {@link ReadPool#run}. */
  void inPool(TrafficClass traffic, Runnable step) {
    backend.pool.run(traffic, flow, () -> run(step));
  }

  /** Goes on with the order ID that {@code read} is to see, once that can be seen here. */
  void seek(ReadRequest read, LongConsumer step) {
    backend.reads.seek(
        read, new ReadCoordinator.Seeker(order -> run(() -> step.accept(order)), reply::onError));
  }

  /** Answers at an order ID that holds whatever was decided when the call came. */
  void answerLinearizably(TrafficClass traffic, LongFunction<R> answer) {
    admit();
    seek(
        ReadRequest.newBuilder().setLinearizable(Linearizable.getDefaultInstance()).build(),
        order -> inPool(traffic, () -> answer(answer.apply(order))));
  }

  /** A callback that answers with the result of a change, whatever the rules say by then. */
  <T> Consumer<T> answering(Function<T, R> answer) {
    return result -> backend.replies.guarded(reply, () -> answer(answer.apply(result)));
  }

  /** Puts {@code commands} into one slot, and answers what became of the first. */
  void propose(List<Command.Builder> commands, Function<Outcome, R> answer) {
    propose(commands, new Quotas.Amounts(), answer);
  }

  /** The same for commands that may add {@code amounts} to what the caller has in the state. */
  void propose(
      List<Command.Builder> commands, Quotas.Amounts amounts, Function<Outcome, R> answer) {
    SlotProposal slot = new SlotProposal();
    long bytes = 0;
    for (Command.Builder command : commands) {
      byte[] encoded = command.setJudgedAt(judgedAt).build().toByteArray();
      bytes += encoded.length;
      var decoded = CommandCodec.decode(encoded);
      if (decoded instanceof Malformed malformed) {
        throw Errors.of(malformed);
      }
      slot.add(Payload.wrap(encoded), decoded);
    }
    Quotas.Reservation held =
        backend.access.reserve(
            caller,
            amounts
                .and(Quotas.Kind.TRANSACTIONS, commands.size())
                .and(Quotas.Kind.TRANSACTION_BYTES, bytes));
    Consumer<Outcome> release = _ -> held.release();
    backend.replica.propose(
        slot, new LogProposal(release.andThen(answering(answer)), why -> refused(why, held)));
  }

  private void refused(RequestAnswer verdict, Quotas.Reservation held) {
    held.release();
    reply.onError(Errors.of(verdict, Origin.NONE, backend.leaders));
  }

  /** Throws the error for the caller unless {@code outcome} is a {@code success}. */
  <O extends Outcome> O expect(Class<O> success, Outcome outcome) {
    if (!success.isInstance(outcome)) {
      throw Errors.of(outcome, Origin.NONE, history());
    }
    return success.cast(outcome);
  }
}
