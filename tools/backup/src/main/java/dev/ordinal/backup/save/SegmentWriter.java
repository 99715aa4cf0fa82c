package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Appends batches of changes to the journal of a backup. After a failure it keeps what it has not
 * written, and the next attempt writes the same segment again. One thread writes.
 */
final class SegmentWriter {
  /** A shorter interval would make more objects, and a longer one would risk more changes. */
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** While nothing changes, the head is rewritten this often to record the time. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);

  private final Archive archive;
  private Frames pending = new Frames();
  private long order;
  private long latestMillis;
  private long completeMillis;
  private long flushedNanos = System.nanoTime() - IDLE_INTERVAL.toNanos();

  private volatile JournalHead durable;
  private final AtomicLong storedBytes = new AtomicLong();

  SegmentWriter(Archive archive, JournalHead start) {
    this.archive = archive;
    this.durable = start;
    this.order = start.order();
    this.completeMillis = start.timeMillis();
  }

  /** How far the journal is written. Any thread may ask. */
  JournalHead durable() {
    return durable;
  }

  /** The size of all segments that this has written. Any thread may ask. */
  long storedBytes() {
    return storedBytes.get();
  }

  /** The last order ID that was added. */
  long order() {
    return order;
  }

  /** Goes on after a base, because the store no longer has the changes that lead to it. */
  void skipTo(long baseOrder, long baseMillis) {
    if (hasPending()) {
      flush();
    }
    order = baseOrder;
    completeMillis = baseMillis;
    durable = new JournalHead(durable.segment(), baseOrder, baseMillis);
  }

  void add(byte[] encoded) {
    ChangeBatch batch = SourceStore.parse(encoded, ChangeBatch.parser());
    if (batch.getAfterOrder() != order) {
      throw Kind.UNAVAILABLE.of(
          "a replica sent the changes after order ID %,d instead of %,d",
          batch.getAfterOrder(), order);
    }
    if (!batch.getChanges().isEmpty()) {
      pending.add(encoded);
    }
    order = batch.getLastOrder();
    latestMillis = Math.max(latestMillis, batch.getLatestMillis());
    // Not the maximum: one reading of a wrong clock must not stay.
    if (batch.getCompleteAtMillis() != 0) {
      completeMillis = batch.getCompleteAtMillis();
    }
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  /** The time until the next {@link #flush}; not positive if it is due. */
  Duration untilDue() {
    Duration interval = pending.isEmpty() ? IDLE_INTERVAL : INTERVAL;
    return pending.isFull() ? Duration.ZERO : interval.minusNanos(System.nanoTime() - flushedNanos);
  }

  void flush() {
    long startNanos = System.nanoTime();
    long number = durable.segment();
    if (!pending.isEmpty()) {
      number++;
      SegmentName name = new SegmentName(number, number, durable.order(), order, latestMillis);
      storedBytes.addAndGet(archive.write(name.toString(), pending.content()));
      pending = new Frames();
      latestMillis = 0;
    }
    durable = new JournalHead(number, order, completeMillis);
    archive.writeHead(durable);
    flushedNanos = startNanos;
  }
}
