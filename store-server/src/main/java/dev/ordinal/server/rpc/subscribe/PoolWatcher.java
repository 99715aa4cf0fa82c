package dev.ordinal.server.rpc.subscribe;

import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.pools.PoolTable;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The stream of one watch of pools, and when its next update is due. An answer on its connection
 * may name any order ID that the replica had then, so the watch is owed that state at once. Other
 * changes wait for its delay. Guarded by the lock of the {@link PoolFeed}.
 */
final class PoolWatcher {
  private static final int DELAY_MILLIS_MAX = 1_000;

  private final long delayNanos;
  private final CallFlow flow;
  private final Executor loop;
  private final ServerCallStreamObserver<SubscribeReply> reply;
  private final Runnable sendRecords;
  private Runnable stopListening = () -> {};
  private PoolTable.Position position = PoolTable.Position.START;
  private long owedOrder;
  private long dueNanos;
  private boolean hasEnded;
  private boolean isClosed;

  /** Set by the threads that answer. A new watch is owed the present state too. */
  private volatile boolean wasAnswered = true;

  /** {@code sendRecords} serves the same call with rows and records instead. */
  PoolWatcher(
      int delayMillis,
      CallFlow flow,
      Executor loop,
      ServerCallStreamObserver<SubscribeReply> reply,
      Runnable sendRecords) {
    this.delayNanos =
        TimeUnit.MILLISECONDS.toNanos(
            Math.min(Integer.toUnsignedLong(delayMillis), DELAY_MILLIS_MAX));
    this.flow = flow;
    this.loop = loop;
    this.reply = reply;
    this.sendRecords = sendRecords;
  }

  /** Runs {@code serve} on the event loop after each answer there, until {@link #close}. */
  void listen(Runnable serve) {
    stopListening =
        flow.connection()
            .afterEachAnswer(() -> {
              wasAnswered = true;
              loop.execute(serve);
            });
  }

  /** Whether the connection has been answered since the last call of this method. */
  boolean takeAnswered() {
    boolean answered = wasAnswered;
    if (answered) {
      wasAnswered = false;
    }
    return answered;
  }

  void owe(long order) {
    owedOrder = order;
  }

  /** The least order ID that the next update may have. */
  long wantedOrder() {
    return position.isLoaded() ? Math.max(owedOrder, position.order() + 1) : owedOrder;
  }

  /** Whether the next update does not wait for the delay. */
  boolean isOwed() {
    return !position.isLoaded() || position.order() < owedOrder;
  }

  long dueNanos() {
    return dueNanos;
  }

  PoolTable.Position position() {
    return position;
  }

  /** Whether the client has taken the last update, and the replica has memory for another. */
  boolean canReceive() {
    if (position.isLoaded()) {
      return flow.isOpen(TrafficClass.INTERACTIVE);
    }
    return flow.isOpen(position.known() == 0 ? TrafficClass.STATE : TrafficClass.STATE_REST);
  }

  void send(long history, PoolTable.Step step, long nowNanos) {
    reply.onNext(SubscribeReply.newBuilder().setHistory(history).setPools(step.update()).build());
    position = step.position();
    dueNanos = nowNanos + delayNanos;
  }

  boolean isCancelled() {
    return reply.isCancelled();
  }

  /** Whether nothing was sent yet, so that the stream can still be one of records. */
  boolean isNew() {
    return position.equals(PoolTable.Position.START);
  }

  void fallBack() {
    sendRecords.run();
    hasEnded = true;
  }

  /** Ends the stream so that the client subscribes again. */
  void interrupt(String why) {
    fail(Status.UNAVAILABLE.withDescription(why).asRuntimeException());
  }

  /** Does nothing if the call has been ended, or serves records now. */
  void fail(RuntimeException error) {
    if (!hasEnded) {
      hasEnded = true;
      reply.onError(error);
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() {
    isClosed = true;
    stopListening.run();
  }
}
