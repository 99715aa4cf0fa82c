package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.JournalRecord;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the latest records, bounded in number and bytes. Older records are read from the
 * store. One thread adds, and any thread may read.
 *
 * <p>A run of records that no subscriber selects leaves only a {@link Gap}. They then die young,
 * and subscribers pass them in one step. So a subscription costs little for commits outside its
 * keys.
 */
final class Tail {
  private static final int ORDERS_MAX = 1 << 16;
  private static final int RECORDS_MAX = 1 << 13;

  /** This much stays after all subscribers have passed it, for those that reconnect. */
  private static final long PASSED_BYTES = 512 << 10;

  private final long bytesMax;

  /** For each order ID, its {@link SharedRecord} or its {@link Gap}. */
  private final AtomicReferenceArray<@Nullable Object> ring =
      new AtomicReferenceArray<>(ORDERS_MAX);

  /** The number and the size of the buffered records. */
  private int records;

  private long bytes;

  private long oldest;
  private long newest;

  /**
   * Records that a filter has left out. It is named by its number, so that its keys can be freed.
   */
  private record Gap(long first, long last, long filter) {}

  /** The selections of all subscribers at one time. A later filter has a higher number. */
  record Filter(long number, List<Selection> selections) {
    private boolean selects(JournalRecord candidate) {
      for (Selection selection : selections) {
        if (selection.selects(candidate)) {
          return true;
        }
      }
      return false;
    }
  }

  Tail(long lastOrder, long bytesMax) {
    this.bytesMax = bytesMax;
    this.oldest = lastOrder + 1;
    this.newest = lastOrder;
  }

  /** Adds the next records, and keeps those that {@code filter} selects. */
  void add(List<JournalRecord> added, Filter filter) {
    if (added.getFirst().order() != newest + 1) {
      throw new IllegalStateException(
          "order ID %d was published after %d".formatted(added.getFirst().order(), newest));
    }
    for (JournalRecord next : added) {
      if (filter.selects(next)) {
        addGap(next.order() - 1, filter);
        keep(new SharedRecord(next));
      }
    }
    addGap(added.getLast().order(), filter);
  }

  private void addGap(long last, Filter filter) {
    if (newest < last) {
      Gap gap = new Gap(newest + 1, last, filter.number());
      while (newest < last) {
        append(gap);
      }
    }
  }

  private void keep(SharedRecord kept) {
    append(kept);
    records++;
    bytes += kept.bytes();
    // The newest record stays, or each subscriber would decode its own copy.
    while (records > RECORDS_MAX || (records > 1 && bytes > bytesMax)) {
      dropOldest();
    }
  }

  private void append(Object entry) {
    if (newest - oldest + 1 == ORDERS_MAX) {
      dropOldest();
    }
    newest++;
    ring.setRelease(place(newest), entry);
  }

  /**
   * Drops old records that all subscribers have passed. They would otherwise outlive several
   * garbage collections, each of which copies them.
   */
  void release(long passed) {
    while (oldest <= passed && records > 1 && bytes > PASSED_BYTES) {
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
    if (ring.getAndSet(place(oldest), null) instanceof SharedRecord dropped) {
      records--;
      bytes -= dropped.bytes();
    }
    oldest++;
  }

  /** Returns null if the record is not buffered. */
  @Nullable SharedRecord find(long order) {
    return ring.get(place(order)) instanceof SharedRecord found && found.whole().order() == order
        ? found
        : null;
  }

  /**
   * The last order ID of the gaps that follow {@code after}, at most {@code through}. Without a gap
   * it is {@code after}.
   *
   * @param firstFilter gaps of earlier filters do not count, because those did not know the
   *     subscriber
   */
  long endOfGaps(long after, long through, long firstFilter) {
    long end = after;
    while (end < through
        && ring.get(place(end + 1)) instanceof Gap gap
        && gap.first() <= end + 1
        && end < gap.last()
        && gap.filter() >= firstFilter) {
      end = Math.min(gap.last(), through);
    }
    return end;
  }

  private static int place(long order) {
    return (int) (order & (ORDERS_MAX - 1));
  }
}
