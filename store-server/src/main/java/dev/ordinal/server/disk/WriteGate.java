package dev.ordinal.server.disk;

import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.Evaluation;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.quota.StoreDisks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the disk quota: admits transactions to the log while the members' disks have space. A
 * rejected transaction never enters the log, so this does not affect determinism. Safe for use by
 * several threads.
 */
public final class WriteGate {
  /** What a transaction adds to the disk beside its encoding. */
  private static final long RECORD_BYTES = 128;

  /** The estimate for the row of a pool. Few are larger. */
  private static final long POOL_ROW_BYTES = 1 << 10;

  /** Bytes admitted during this many polls may be missing from the members' reports. */
  private static final int UNREPORTED_POLLS = 5;

  /** Guesses at the size of kept values may take this fraction of the space for writes. */
  private static final int GUESSED_SHARE = 16;

  private final AtomicLong admittedBytes = new AtomicLong();
  private final LongAdder refused = new LongAdder();

  /** The counts at the last polls, oldest first. Used by the polling thread. */
  private final Deque<Mark> marks = new ArrayDeque<>();

  private final Supplier<Head> head;
  private volatile Allowance allowance;

  /**
   * The bytes that had been admitted, and those of all records. A move or a large pool writes more
   * than its command shows, and that counts as soon as it is applied.
   */
  private record Mark(long admittedBytes, long recordBytes) {}

  /** The space that was free at the mark {@code since}. */
  private record Allowance(StoreDisks disks, long quotaSetting, DiskSpace space, Mark since) {
    static Allowance of(StoreDisks disks, long setting, DiskSpace.Level before, Mark since) {
      return new Allowance(disks, setting, disks.space(setting, before), since);
    }
  }

  /** The decision about a transaction. */
  public enum Entry {
    ADMITTED,
    /** The disks may have no space until a flush or a compaction is over; it can be sent again. */
    DELAYED,
    STORE_FULL
  }

  WriteGate(StoreDisks disks, Supplier<Head> head) {
    this.head = head;
    this.allowance =
        Allowance.of(disks, head.get().settings().quotaBytes(), DiskSpace.Level.OK, mark());
  }

  private Mark mark() {
    return new Mark(admittedBytes.get(), head.get().order().bytes());
  }

  /** A new quota takes effect with the command that sets it, not at the next poll. */
  private Allowance present() {
    Allowance last = allowance;
    long setting = head.get().settings().quotaBytes();
    return setting == last.quotaSetting()
        ? last
        : Allowance.of(last.disks(), setting, DiskSpace.Level.OK, last.since());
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
    marks.addLast(mark());
    Mark since = marks.size() > UNREPORTED_POLLS ? marks.removeFirst() : marks.getFirst();
    Allowance last = present();
    allowance = Allowance.of(disks, last.quotaSetting(), last.space().level(), since);
  }

  /**
   * Counts {@code transaction}, which is encoded in {@code bytes}, if it may enter the log.
   *
   * @param rows returns the header of a key's current version. It is asked only near the quota, or
   *     while many values are kept
   */
  public Entry admit(
      Transaction transaction, int bytes, Function<Key, @Nullable VersionHeader> rows) {
    Allowance now = present();
    DiskSpace.Room room = now.space().room();
    boolean isFull = now.space().level() == DiskSpace.Level.FULL;
    long taken = admittedBytes.get() - now.since().admittedBytes();
    long recorded = head.get().order().bytes() - now.since().recordBytes();
    boolean mayAdd = !isFull && Math.max(taken, recorded) < room.forWrites();
    boolean isDelete = !mayAdd && DiskSpace.isDelete(transaction);
    boolean isPoolChange = !mayAdd && !isDelete && DiskSpace.isPoolChange(transaction, rows);
    boolean hasRoom =
        mayAdd
            || (isDelete && taken < room.forDeletes())
            || (isPoolChange && Math.max(taken, recorded) < room.forPoolChanges());
    if (hasRoom && !(isFull && room.isCompacting())) {
      long kept =
          keptBytes(transaction.keptValues(), room.forWrites() / GUESSED_SHARE - taken, rows);
      admittedBytes.addAndGet(bytes + RECORD_BYTES + kept + poolBytesMax(transaction));
      return Entry.ADMITTED;
    }
    if (!isFull
        || (isDelete && room.forDeletes() > 0)
        || (isPoolChange && room.forPoolChanges() > 0)) {
      return Entry.DELAYED;
    }
    refused.increment();
    return Entry.STORE_FULL;
  }

  /** An allocation writes the whole row of its pool. */
  private static long poolBytesMax(Transaction transaction) {
    return Math.min(transaction.namedPools() * POOL_ROW_BYTES, Limits.POOL_WRITE_BYTES_MAX);
  }

  /**
   * A kept value is written again. Guessing the largest size saves reading the row, but too many
   * guesses would delay other writes.
   */
  private static long keptBytes(
      List<Key> kept, long guessMax, Function<Key, @Nullable VersionHeader> rows) {
    long guess =
        Math.min((long) kept.size() * Limits.STANDARD.valueBytesMax(), Evaluation.KEPT_BYTES_MAX);
    if (guess <= guessMax) {
      return guess;
    }
    long bytes = 0;
    for (Key key : kept) {
      VersionHeader row = rows.apply(key);
      bytes += row == null ? 0 : row.valueBytes();
    }
    return Math.min(bytes, guess);
  }
}
