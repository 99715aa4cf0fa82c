package dev.ordinal.server.disk;

import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.Evaluation;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.quota.StoreDisks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Enforces the disk quota: admits transactions to the log while the members' disks have room. A
 * rejected transaction never enters the log, so this does not affect determinism. Safe for use by
 * several threads.
 */
public final class WriteGate {
  /** What a transaction adds to the disk beside its encoding. */
  private static final long RECORD_BYTES = 128;

  /** The largest row of a pool, see {@link Limits#POOL_BYTES_MAX}. */
  private static final long POOL_ROW_BYTES = 1 << 10;

  /** Bytes admitted during this many polls may be missing from the members' reports. */
  private static final int UNREPORTED_POLLS = 5;

  private final AtomicLong admittedBytes = new AtomicLong();
  private final LongAdder refused = new LongAdder();

  /** {@link #admittedBytes} at the last polls, oldest first. Used by the polling thread. */
  private final Deque<Long> marks = new ArrayDeque<>();

  private final Supplier<Head> head;
  private volatile Allowance allowance;

  /** The room that was free when {@code sinceBytes} of commands had been admitted. */
  private record Allowance(StoreDisks disks, long quotaSetting, DiskSpace space, long sinceBytes) {
    static Allowance of(StoreDisks disks, long setting, DiskSpace.Level before, long sinceBytes) {
      return new Allowance(disks, setting, disks.space(setting, before), sinceBytes);
    }
  }

  /** The decision about a transaction. */
  public enum Entry {
    ADMITTED,
    /** The disks may have no room until a flush or a compaction is over; it can be sent again. */
    DELAYED,
    STORE_FULL
  }

  WriteGate(StoreDisks disks, Supplier<Head> head) {
    this.head = head;
    this.allowance = Allowance.of(disks, head.get().settings().quotaBytes(), DiskSpace.Level.OK, 0);
  }

  /** A new quota takes effect with the command that sets it, not at the next poll. */
  private Allowance present() {
    Allowance last = allowance;
    long setting = head.get().settings().quotaBytes();
    return setting == last.quotaSetting()
        ? last
        : Allowance.of(last.disks(), setting, DiskSpace.Level.OK, last.sinceBytes());
  }

  /** How full the store was at the last poll. */
  public DiskSpace space() {
    return present().space();
  }

  /** How full the store is, and the commands that make room. */
  public String advice() {
    Head now = head.get();
    long last = now.order().order();
    return space().advice(now.retention().at(now.clock().millis()).floorMax(last) < last);
  }

  /** How many transactions were refused because the store was full. */
  public long refusedCount() {
    return refused.sum();
  }

  /** Takes a new measurement of the disks. For one thread. */
  void follow(StoreDisks disks) {
    marks.addLast(admittedBytes.get());
    long since = marks.size() > UNREPORTED_POLLS ? marks.removeFirst() : marks.getFirst();
    Allowance last = present();
    allowance = Allowance.of(disks, last.quotaSetting(), last.space().level(), since);
  }

  /** Counts {@code transaction}, which is encoded in {@code bytes}, if it may enter the log. */
  public Entry admit(Transaction transaction, int bytes) {
    Allowance now = present();
    DiskSpace.Room room = now.space().room();
    boolean isFull = now.space().level() == DiskSpace.Level.FULL;
    long taken = admittedBytes.get() - now.sinceBytes();
    boolean hasRoom =
        (!isFull && taken < room.forWrites())
            || (taken < room.forDeletes() && DiskSpace.isDelete(transaction));
    if (hasRoom && !(isFull && room.isCompacting())) {
      admittedBytes.addAndGet(
          bytes + RECORD_BYTES + keptBytesMax(transaction) + poolBytesMax(transaction));
      return Entry.ADMITTED;
    }
    if (!isFull || (room.forDeletes() > 0 && DiskSpace.isDelete(transaction))) {
      return Entry.DELAYED;
    }
    refused.increment();
    return Entry.STORE_FULL;
  }

  /** An allocation writes the whole row of its pool. */
  private static long poolBytesMax(Transaction transaction) {
    return Math.min(transaction.namedPools() * POOL_ROW_BYTES, Limits.POOL_WRITE_BYTES_MAX);
  }

  /** A value that an update keeps is written again, and its size is not known yet. */
  private static long keptBytesMax(Transaction transaction) {
    return transaction.isConditional()
        ? Math.min(
            (long) transaction.keptValues() * Limits.STANDARD.valueBytesMax(),
            Evaluation.KEPT_BYTES_MAX)
        : 0;
  }
}
