package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.store.PageLimit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the latest records, bounded in number and bytes. Older records are read from the
 * store. One thread adds, and any thread may read.
 */
final class Tail {
  private static final int RECORDS_MAX = 1 << 13;
  private static final int RECORD_OVERHEAD_BYTES = 256;

  private final long bytesMax;
  private final AtomicReferenceArray<@Nullable JournalRecord> ring =
      new AtomicReferenceArray<>(RECORDS_MAX);

  /** The size of the buffered records. */
  private long bytes;

  private long oldest;
  private long newest;

  Tail(long lastOrder, long bytesMax) {
    this.bytesMax = bytesMax;
    this.oldest = lastOrder + 1;
    this.newest = lastOrder;
  }

  void add(JournalRecord added) {
    if (newest - oldest + 1 == RECORDS_MAX) {
      dropOldest();
    }
    ring.set(place(added.order()), added);
    newest = added.order();
    bytes += bytesOf(added);
    while (bytes > bytesMax) {
      dropOldest();
    }
  }

  /** Empties the buffer and moves it past {@code order}. Used while there are no subscribers. */
  void skip(long order) {
    while (oldest <= newest) {
      dropOldest();
    }
    oldest = order + 1;
    newest = order;
  }

  private void dropOldest() {
    JournalRecord dropped = ring.getAndSet(place(oldest), null);
    if (dropped != null) {
      bytes -= bytesOf(dropped);
    }
    oldest++;
  }

  /** Returns null if the record is not buffered. */
  @Nullable JournalRecord find(long order) {
    JournalRecord found = ring.get(place(order));
    return found != null && found.order() == order ? found : null;
  }

  private static int place(long order) {
    return (int) (order & (RECORDS_MAX - 1));
  }

  static long bytesOf(JournalRecord counted) {
    long bytes = RECORD_OVERHEAD_BYTES;
    for (Effect effect : counted.effects()) {
      bytes += effect.key().length() + PageLimit.bytesOf(effect.state());
    }
    return bytes;
  }
}
