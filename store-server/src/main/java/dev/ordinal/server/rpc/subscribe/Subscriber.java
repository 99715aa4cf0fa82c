package dev.ordinal.server.rpc.subscribe;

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
import dev.ordinal.server.rpc.read.PageReader;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One subscriber: takes the next event of its place in the journal whenever it reads, and tells it.
 * Nothing is queued for it; one that does not read only falls behind. Used by one thread at a time:
 * by those for reads while it loads a state, then by the feed's.
 */
final class Subscriber implements AutoCloseable {
  /** Where little of what commits concerns a subscriber, it hears of the rest so often. */
  private static final long PROGRESS_MILLIS = 20;

  private static final int GATHER_MILLIS_MAX = 1_000;

  private final Subscription subscription;
  private final boolean keysOnly;
  private final RecordReplies records;
  private final long gatherNanos;
  private final long history;
  private final CallFlow passage;
  private final ServerCallStreamObserver<SubscribeReply> reply;
  private volatile boolean loading;
  private volatile boolean ended;
  private long notBeforeNanos = System.nanoTime();

  /**
   * @param records for the thread that pumps
   */
  Subscriber(
      Subscription subscription,
      SubscribeRequest request,
      RecordReplies records,
      long history,
      CallFlow passage,
      ServerCallStreamObserver<SubscribeReply> reply) {
    this.subscription = subscription;
    this.keysOnly = request.getKeysOnly();
    this.records = records;
    this.gatherNanos =
        TimeUnit.MILLISECONDS.toNanos(
            Math.min(Integer.toUnsignedLong(request.getBatchMillis()), GATHER_MILLIS_MAX));
    this.history = history;
    this.passage = passage;
    this.reply = reply;
    this.loading = subscription.isLoading();
  }

  /** It left, or was told the last there is to tell. */
  boolean isGone() {
    return ended || reply.isCancelled();
  }

  /** Tells the next part of the state; answers whether there is another one. */
  boolean load() {
    FeedEvent part = subscription.next();
    if (part != null) {
      tell(part, System.nanoTime());
    }
    loading = !ended && subscription.isLoading();
    return loading;
  }

  /** Answers how long nothing is to be done for it unless it is woken; 0: call again at once. */
  long pump(long nowNanos) {
    if (loading) {
      return Long.MAX_VALUE;
    }
    if (nowNanos - notBeforeNanos < 0) {
      return notBeforeNanos - nowNanos;
    }
    if (!passage.isOpen(TrafficClass.NEWS)) {
      return Long.MAX_VALUE;
    }
    FeedEvent event = subscription.next();
    if (event == null) {
      return Long.MAX_VALUE;
    }
    tell(event, nowNanos);
    return 0;
  }

  private void tell(FeedEvent event, long nowNanos) {
    reply.onNext(
        switch (event) {
          case FeedEvent.State state -> message().setState(rows(state)).build();
          case FeedEvent.Records(List<JournalRecord> told) -> {
            notBeforeNanos = nowNanos + gatherNanos;
            yield records.of(history, told);
          }
          case FeedEvent.Progress(long order) -> {
            notBeforeNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(PROGRESS_MILLIS);
            yield message().setProgress(Progress.newBuilder().setOrder(order)).build();
          }
          case FeedEvent.SnapshotRequired(long floor, long lastOrder) -> {
            ended = true;
            yield message()
                .setSnapshotRequired(
                    SnapshotRequired.newBuilder().setFloor(floor).setCurrentOrder(lastOrder))
                .build();
          }
        });
    if (ended) {
      reply.onCompleted();
    }
  }

  private SubscribeReply.Builder message() {
    return SubscribeReply.newBuilder().setHistory(history);
  }

  private StateRows rows(FeedEvent.State state) {
    StateRows.Builder rows = StateRows.newBuilder().setOrder(state.order()).setLast(state.last());
    for (Row row : state.rows()) {
      rows.addRows(PageReader.row(row.key(), row.version(), keysOnly));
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
