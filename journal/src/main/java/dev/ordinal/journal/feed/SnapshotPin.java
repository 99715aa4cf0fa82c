package dev.ordinal.journal.feed;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import java.util.List;

/**
 * Keeps the snapshots from one order ID on readable, even if the floor passes them. Like a slow
 * subscriber, it delays garbage collection for a limited time: at least a minute.
 */
public final class SnapshotPin implements AutoCloseable {
  private final Feed feed;
  private volatile long order;

  SnapshotPin(Feed feed) {
    this.feed = feed;
  }

  /** The oldest pinned order ID. */
  public long order() {
    return order;
  }

  /** Pins from {@code next} on instead. Moving down does not bring back what is collected. */
  public void moveTo(long next) {
    order = next;
  }

  /** Reads at {@link #order} or later, until the pin is closed. */
  public SnapshotReader reader() {
    return new SnapshotReader(feed.store(), order);
  }

  /**
   * The next records after {@code afterOrder}, which is at least {@link #order}: one or more if
   * there are any. Throws {@link NotRetained} if they are collected.
   */
  public List<JournalRecord> recordsAfter(long afterOrder, int countMax) {
    return feed.recordsAfter(afterOrder, countMax).stream().map(SharedRecord::whole).toList();
  }

  @Override
  public void close() {
    feed.remove(this);
  }
}
