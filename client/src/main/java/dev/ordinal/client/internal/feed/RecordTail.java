package dev.ordinal.client.internal.feed;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.loop.Callbacks;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A subscription to journal records. It resumes after the last order ID that it delivered. */
public final class RecordTail implements Subscription, Feed.Follower {
  private final List<Key> prefixes;
  private final @Nullable OrderId through;
  private final boolean keysOnly;
  private final Handler handler;
  private final Feed feed;
  private final Runnable onClose;
  private HistoryId history;
  private OrderId after;

  /**
   * The wanted records, and the history that their order IDs belong to.
   *
   * @param through null: they have no end
   */
  public record Span(
      HistoryId history, OrderId after, @Nullable OrderId through, boolean keysOnly) {}

  public RecordTail(
      ClientLoop loop,
      Replicas replicas,
      Span span,
      List<Key> prefixes,
      Handler handler,
      Consumer<Feed.Follower> onClose) {
    this.history = span.history();
    this.after = span.after();
    this.through = span.through();
    this.prefixes = List.copyOf(prefixes);
    this.keysOnly = span.keysOnly();
    this.handler = handler;
    this.feed = new Feed(loop, replicas, loop.transport().newThread("ordinal-subscription"), this);
    this.onClose = () -> onClose.accept(this);
  }

  @Override
  public void start() {
    feed.start();
  }

  @Override
  public SubscribeRequest next() {
    return SubscribeRequest.newBuilder()
        .setAfterOrder(after.value())
        .setThroughOrder(through == null ? 0 : through.value())
        .setHistory(history.value())
        .setKeysOnly(keysOnly)
        .addAllPrefixes(RowCodec.bytes(prefixes))
        .build();
  }

  @Override
  public void accept(FeedMessage message) throws StreamGapException {
    SubscribeReply reply = message.reply();
    HistoryId here = reply.hasHistory() ? new HistoryId(reply.getHistory()) : history;
    if (!history.equals(HistoryId.ANY) && !history.equals(here)) {
      throw StreamGapException.historyChanged(history, here);
    }
    history = here;
    switch (reply.getKindCase()) {
      case RECORDS -> deliver(message.records());
      case PROGRESS -> progress(OrderId.of(reply.getProgress().getOrder()));
      case SNAPSHOT_REQUIRED ->
          throw StreamGapException.trimmed(after, reply.getSnapshotRequired());
      case STATE, POOLS, HEARTBEAT, KIND_NOT_SET ->
          throw new StreamGapException(
              "a message came that was not asked for: " + reply.getKindCase());
    }
    if (through != null && !after.isBefore(through)) {
      close(); // Otherwise the end of the stream would count as a failure of the replica.
    }
  }

  private void deliver(List<JournalRecord> records) throws StreamGapException {
    for (JournalRecord each : records) {
      if (feed.isClosed()) {
        return;
      }
      OrderId order = each.order();
      if (order.compareTo(after) <= 0) {
        throw new StreamGapException("record %s came after order ID %s".formatted(order, after));
      }
      handler.accept(each);
      Callbacks.clearInterrupt();
      after = order;
    }
  }

  private void progress(OrderId order) throws StreamGapException {
    if (order.isBefore(after)) {
      throw new StreamGapException(
          "a progress mark at %s came after order ID %s".formatted(order, after));
    }
    handler.onProgress(order);
    after = order;
  }

  /** A subscription cannot reload as a mirror does, so a gap ends it. */
  @Override
  public void onGap(OrdinalException cause) {
    close();
    feed.callbacks().run(() -> handler.onEnd(cause), "onEnd of a subscription's handler failed");
  }

  @Override
  public void onRefused(OrdinalException cause) {
    onGap(cause);
  }

  @Override
  public void onUnavailable(OrdinalException cause) {
    feed.callbacks()
        .run(
            () -> handler.onUnavailable(cause), "onUnavailable of a subscription's handler failed");
  }

  @Override
  public void close() {
    feed.close();
    onClose.run();
  }
}
