package dev.ordinal.server.etcd.call;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.LargeMessage;
import dev.ordinal.server.outbound.PieceSender;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.rpc.call.CurrentCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call as its service sees it. Its steps run one after the other, on the event loop of its
 * connection or in the read pool. An exception from any step is sent as the error.
 */
public final class EtcdCall<R> {
  private final EtcdBackend backend;
  private final ServerCall<?, R> call;
  private final @Nullable AuthorizedCall caller = CurrentCall.caller();
  private final CallFlow flow = CallFlow.current();
  private final Executor loop = EventLoops.current();
  private final Context context = Context.current();
  private boolean outlivesCall;
  private final List<Runnable> cleanups = new ArrayList<>(0);
  private boolean headersSent;
  private boolean closed;
  private boolean ended;
  private volatile boolean committed;

  /** Must be created on the thread that starts the call. */
  public EtcdCall(EtcdBackend backend, ServerCall<?, R> call) {
    this.backend = backend;
    this.call = call;
  }

  /** Serves a method of one request with {@code handler}, which must answer or fail its call. */
  public static <Q, R> ServerMethodDefinition<Q, R> method(
      EtcdBackend backend, MethodDescriptor<Q, R> method, BiConsumer<Q, EtcdCall<R>> handler) {
    return ServerMethodDefinition.create(
        method,
        (call, _) -> {
          call.request(1);
          return new Listener<>(new EtcdCall<>(backend, call), handler);
        });
  }

  /** Null if the store had no access rules when the call began. */
  public @Nullable AuthorizedCall caller() {
    return caller;
  }

  /** Checks {@code right} on all {@code ranges}. If the caller lacks it, the call has ended. */
  public boolean authorize(Right right, Supplier<List<KeyRange>> ranges) {
    if (!backend.access().isEnforced()) {
      return true;
    }
    if (caller == null) {
      throw Errors.rulesChanged();
    }
    caller.asks(needs(right, ranges));
    return backend.access().authorize(caller);
  }

  /** The same check without ending the call. */
  public boolean has(Right right, Supplier<List<KeyRange>> ranges) {
    if (!backend.access().isEnforced()) {
      return true;
    }
    IdentityRights all = backend.access().policy().rights();
    return caller != null && all.of(caller.who().name()).lacking(needs(right, ranges)) == null;
  }

  private static List<RequiredRight> needs(Right right, Supplier<List<KeyRange>> ranges) {
    return ranges.get().stream().map(range -> new RequiredRight(right, range)).toList();
  }

  /** From now on, writes wait for their outcome even after the client's deadline. */
  public void ignoreDeadline() {
    outlivesCall = true;
  }

  /** Runs {@code step} on this thread. */
  public void run(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  /**
   * Runs {@code step} on the event loop, which keeps replies off the consensus and apply threads.
   */
  public void later(Runnable step) {
    try {
      loop.execute(() -> run(step));
    } catch (RejectedExecutionException stopping) {
      // The connection has closed with its event loop.
    }
  }

  /** Whether a short answer may be built now. */
  public boolean hasRoom() {
    return flow.isOpen(TrafficClass.INTERACTIVE);
  }

  /**
   * Runs {@code step} on a read thread when there is capacity for an answer, unless the call ends.
   */
  public void inPool(TrafficClass traffic, Runnable step) {
    backend.pool().run(traffic, flow, () -> run(step));
  }

  /**
   * Runs {@code step} with a revision that has all commits from before the call. It must be called
   * on the event loop.
   */
  public void readLinearizably(LongConsumer step) {
    backend.readBatch().add(new ReadCallback(order -> run(() -> step.accept(order)), this::fail));
  }

  /** Runs {@code step} with the outcome, after this replica has applied {@code command}. */
  public void write(Command command, Consumer<Outcome> step) {
    backend
        .store()
        .write(
            caller,
            command,
            waiter(),
            new WriteCallback(outcome -> later(() -> step.accept(outcome)), this::fail));
  }

  /** The error for an outcome that the service did not ask for. */
  public RequestFailure unexpected(Outcome outcome) {
    return Errors.of(outcome, Origin.NONE, backend.store().head().history());
  }

  /** A write goes on after its call has ended only if the deadline is ignored. */
  private Waiter waiter() {
    Sender sender = AuthorizedCall.sender(caller, flow.connection().id());
    BooleanSupplier isGone = outlivesCall ? () -> false : context::isCancelled;
    return Waiter.of(sender, System.nanoTime(), timeout().toNanos(), isGone);
  }

  private Duration timeout() {
    Deadline deadline = outlivesCall ? null : context.getDeadline();
    long left = deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS);
    return Duration.ofNanos(Math.clamp(left, 0, backend.timeout().toNanos()));
  }

  /** Sends a message that is not the last one. */
  public synchronized void send(R message) {
    if (!closed) {
      sendHeaders();
      call.sendMessage(message);
    }
  }

  private synchronized void sendHeaders() {
    if (!closed && !headersSent) {
      headersSent = true;
      call.sendHeaders(new Metadata());
    }
  }

  /** Sends the only message from the read pool, as fast as the client takes it. */
  public void answerInPieces(LargeMessage message) {
    sendHeaders();
    sendNext(new PieceSender(flow, message));
  }

  private void sendNext(PieceSender sender) {
    if (sender.step()) {
      inPool(TrafficClass.PAGE, () -> sendNext(sender));
    } else {
      complete();
    }
  }

  /**
   * Counts heap until the call ends. Throws {@link EtcdFailure} if the port has no capacity for it.
   */
  public void hold(long bytes) {
    if (bytes > 0 && !flow.connection().account().hasRoom(bytes)) {
      throw EtcdError.TOO_MANY_REQUESTS.failure();
    }
    flow.hold(bytes);
  }

  /** From now on, a failure says that the call's writes have taken effect. */
  public void markCommitted() {
    committed = true;
  }

  public synchronized void answer(R message) {
    send(message);
    complete();
  }

  /** Ends a stream of messages. */
  public void complete() {
    close(Status.OK);
  }

  public void fail(RuntimeException failure) {
    EtcdFailure known = backend.statuses().known(failure);
    close(committed ? known.afterCommit() : known);
  }

  /** Ends the call with exactly this error. */
  public void close(EtcdFailure failure) {
    close(backend.toGrpc(failure).getStatus());
  }

  private synchronized void close(Status status) {
    if (!closed) {
      closed = true;
      call.close(status, new Metadata());
    }
  }

  /** Runs {@code cleanup} when the call has ended in any way; at once if it has. */
  public void onEnd(Runnable cleanup) {
    synchronized (this) {
      if (!ended) {
        cleanups.add(cleanup);
        return;
      }
    }
    cleanup.run();
  }

  private void end() {
    synchronized (this) {
      ended = true;
    }
    cleanups.forEach(Runnable::run);
  }

  private static final class Listener<Q, R> extends ServerCall.Listener<Q> {
    private final EtcdCall<R> call;
    private final BiConsumer<Q, EtcdCall<R>> handler;
    private boolean received;

    Listener(EtcdCall<R> call, BiConsumer<Q, EtcdCall<R>> handler) {
      this.call = call;
      this.handler = handler;
    }

    @Override
    public void onMessage(Q request) {
      received = true;
      call.run(() -> handler.accept(request, call));
    }

    @Override
    public void onHalfClose() {
      if (!received) {
        call.fail(Errors.malformed("the call has no request"));
      }
    }

    @Override
    public void onCancel() {
      call.end();
    }

    @Override
    public void onComplete() {
      call.end();
    }
  }
}
