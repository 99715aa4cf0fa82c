package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends batches of changes to the journal of a backup. After a failure it keeps what it has not
 * written, and the next attempt writes the same segment again. One thread writes.
 */
final class SegmentWriter {
  private final Archive archive;
  private final FollowPace pace;
  private final List<ChangeBatch> batches = new ArrayList<>();
  private Frames pending = new Frames();
  private long order;
  private long latestMillis;
  private long completeMillis;
  private long flushedNanos = System.nanoTime();

  private volatile JournalHead durable;
  private volatile BackupEnd end;

  SegmentWriter(Archive archive, JournalHead start, BackupEnd end, FollowPace pace) {
    this.end = end;
    this.pace = pace;
    this.archive = archive;
    this.durable = start;
    this.order = start.order();
    this.completeMillis = start.timeMillis();
  }

  /** How far the journal is written. Any thread may ask. */
  JournalHead durable() {
    return durable;
  }

  /** The end of the backup with all that this has written. Any thread may ask. */
  BackupEnd end() {
    return end;
  }

  /** The last order ID that was added. */
  long order() {
    return order;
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
      batches.add(batch);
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
    Duration interval = pending.isEmpty() ? pace.idleHead() : pace.segment();
    return pending.isFull() ? Duration.ZERO : interval.minusNanos(System.nanoTime() - flushedNanos);
  }

  void flush() {
    long startNanos = System.nanoTime();
    long number = durable.segment();
    if (!pending.isEmpty()) {
      number++;
      SegmentName name = new SegmentName(number, number, durable.order(), order, latestMillis);
      archive.write(name.toString(), pending.content());
      end = BackupEnds.after(end, batches);
      batches.clear();
      pending = new Frames();
      latestMillis = 0;
    }
    durable = new JournalHead(number, order, completeMillis);
    archive.writeHead(durable);
    flushedNanos = startNanos;
  }
}
