package dev.ordinal.server.rpc.subscribe;

import dev.ordinal.journal.codec.RowCodec;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Row;
import dev.ordinal.proto.store.v1.Progress;
import dev.ordinal.proto.store.v1.SnapshotRequired;
import dev.ordinal.proto.store.v1.StateRows;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.TrafficClass;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One subscriber. It pulls the next event from the journal whenever its client can receive one.
 * Nothing is buffered, so a slow client only falls behind. One thread uses it at a time: a read
 * thread while it loads the initial state, then the feed thread.
 */
final class Subscriber implements AutoCloseable {
  private static final int GATHER_MILLIS_MAX = 1_000;

  private final Subscription subscription;
  private final boolean keysOnly;
  private final Supplier<RecordReplies> records;
  private final long gatherNanos;
  private final long history;
  private final CallFlow flow;
  private final ServerCallStreamObserver<SubscribeReply> reply;
  private final ProgressThrottle throttle = new ProgressThrottle(System.nanoTime());
  private volatile boolean loading;
  private volatile boolean ended;
  private long notBeforeNanos = System.nanoTime();

  /** {@code records} gives the feed thread's encoder for the caller's present rights. */
  Subscriber(
      Subscription subscription,
      SubscribeRequest request,
      Supplier<RecordReplies> records,
      long history,
      CallFlow flow,
      ServerCallStreamObserver<SubscribeReply> reply) {
    this.subscription = subscription;
    this.keysOnly = request.getKeysOnly();
    this.records = records;
    this.gatherNanos =
        TimeUnit.MILLISECONDS.toNanos(
            Math.min(Integer.toUnsignedLong(request.getBatchMillis()), GATHER_MILLIS_MAX));
    this.history = history;
    this.flow = flow;
    this.reply = reply;
    this.loading = subscription.isLoading();
  }

  /** Whether the client cancelled, or the subscription has ended. */
  boolean isGone() {
    return ended || reply.isCancelled();
  }

  /** See {@link Subscription#cursor}. */
  long cursor() {
    return subscription.cursor();
  }

  /** Sends the next page of the initial state. Returns whether more pages follow. */
  boolean load() {
    FeedEvent part = subscription.next();
    if (part != null) {
      send(part);
    }
    loading = !ended && subscription.isLoading();
    return loading;
  }

  /**
   * Sends the next event, if any. Returns the nanoseconds until the next call is useful; 0 if there
   * was one.
   *
   * @param progressNanos the least time between two progress marks. Records do not wait for it
   */
  long pump(long nowNanos, long progressNanos) {
    if (loading) {
      return Long.MAX_VALUE;
    }
    if (isGathering(nowNanos)) {
      return notBeforeNanos - nowNanos;
    }
    if (!flow.isOpen(TrafficClass.INTERACTIVE)) {
      return Long.MAX_VALUE;
    }
    FeedEvent event = subscription.next();
    FeedEvent due =
        subscription.isComplete() ? event : throttle.pass(event, nowNanos, progressNanos);
    if (due != null) {
      send(due);
    }
    if (event != null && !subscription.hasBacklog()) {
      notBeforeNanos = nowNanos + gatherNanos;
    }
    return event != null || due != null ? 0 : throttle.nanosUntilDue(nowNanos);
  }

  /** Whether it waits for the delay that its client has allowed, whatever is committed. */
  boolean isGathering(long nowNanos) {
    return nowNanos - notBeforeNanos < 0;
  }

  private void send(FeedEvent event) {
    reply.onNext(
        switch (event) {
          case FeedEvent.State state -> message().setState(rows(state)).build();
          case FeedEvent.Records(List<JournalRecord> batch) -> records.get().of(history, batch);
          case FeedEvent.Progress(long order) ->
              message().setProgress(Progress.newBuilder().setOrder(order)).build();
          case FeedEvent.SnapshotRequired(long floor, long lastOrder) -> {
            ended = true;
            yield message()
                .setSnapshotRequired(
                    SnapshotRequired.newBuilder().setFloor(floor).setCurrentOrder(lastOrder))
                .build();
          }
        });
    if (ended || subscription.isComplete()) {
      ended = true;
      reply.onCompleted();
    }
  }

  private SubscribeReply.Builder message() {
    return SubscribeReply.newBuilder().setHistory(history);
  }

  private StateRows rows(FeedEvent.State state) {
    StateRows.Builder rows = StateRows.newBuilder().setOrder(state.order()).setLast(state.last());
    for (Row row : state.rows()) {
      long deadline = subscription.deadlineMillis(row.version(), InstantSource.system());
      rows.addRows(RowCodec.toMessage(row, keysOnly, deadline));
    }
    return rows.build();
  }

  void fail(RuntimeException error) {
    ended = true;
    reply.onError(error);
  }

  @Override
  public void close() {
    subscription.close();
  }
}
