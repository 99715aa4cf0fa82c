package dev.ordinal.server.rpc.subscribe;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.journal.codec.RecordEncoder;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.proto.store.v1.SubscribeReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Caches encoded records and the last message, so that each is encoded once for all subscribers
 * that get it. For one thread.
 */
@SuppressWarnings("ReferenceEquality") // comparing identity is cheaper than comparing content
final class RecordReplies {
  /** Of the kept records, whose values stay alive with them. */
  private static final long KEPT_BYTES_MAX = 4L << 20;

  private static final int KEPT_MAX = 256;
  private static final long EFFECT_HEAP_BYTES = 96;

  private final boolean keysOnly;
  private final boolean showsCallers;

  /** Each selection has its own object for a record. */
  private final IdentityHashMap<JournalRecord, ByteString> encoded = new IdentityHashMap<>();

  /** The keys of {@link #encoded}, oldest first. */
  private final Deque<JournalRecord> kept = new ArrayDeque<>();

  private long keptBytes;
  private List<JournalRecord> last = List.of();
  private SubscribeReply reply = SubscribeReply.getDefaultInstance();

  /** {@code keysOnly} omits the values. */
  RecordReplies(boolean keysOnly, boolean showsCallers) {
    this.showsCallers = showsCallers;
    this.keysOnly = keysOnly;
  }

  SubscribeReply of(long history, List<JournalRecord> batch) {
    if (history != reply.getHistory() || !isLast(batch)) {
      reply =
          SubscribeReply.newBuilder().setHistory(history).setUnknownFields(fields(batch)).build();
      last = batch;
    }
    return reply;
  }

  private boolean isLast(List<JournalRecord> batch) {
    boolean same = batch.size() == last.size();
    for (int i = 0; same && i < batch.size(); i++) {
      same = batch.get(i) == last.get(i);
    }
    return same;
  }

  private UnknownFieldSet fields(List<JournalRecord> batch) {
    return RecordEncoder.replyFields(batch.stream().map(this::encode).toList());
  }

  private ByteString encode(JournalRecord one) {
    ByteString bytes = encoded.get(one);
    if (bytes == null) {
      bytes = RecordEncoder.sent(one, keysOnly, showsCallers);
      encoded.put(one, bytes);
      kept.add(one);
      keptBytes += weight(one);
      while (keptBytes > KEPT_BYTES_MAX || kept.size() > KEPT_MAX) {
        dropOldest();
      }
    }
    return bytes;
  }

  /**
   * Drops the records that all subscribers have passed. They would otherwise survive a garbage
   * collection, which copies each of their objects.
   */
  void release(long passed) {
    while (!kept.isEmpty() && kept.element().order() <= passed) {
      dropOldest();
    }
  }

  private void dropOldest() {
    JournalRecord oldest = kept.remove();
    encoded.remove(oldest);
    keptBytes -= weight(oldest);
  }

  private static long weight(JournalRecord one) {
    return RecordSize.of(one.labels(), one.effects()) + EFFECT_HEAP_BYTES * one.effects().size();
  }
}
