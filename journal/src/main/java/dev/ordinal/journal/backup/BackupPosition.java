package dev.ordinal.journal.backup;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.RecordChain;
import java.util.Locale;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Where a backup ends.
 *
 * @param order the last order ID whose digest it has
 * @param digest of the journal through {@code order}; null if it has none
 * @param timeMillis the wall-clock time of {@code order}; 0 if that has none
 * @param slot the last slot in which it saw {@code order} as the newest order ID
 * @param reachedOrder the highest order ID that it has reached
 * @param recordedOrder the highest order ID that the store has recorded for it
 */
public record BackupPosition(
    long order,
    @Nullable Digest digest,
    long timeMillis,
    long slot,
    long reachedOrder,
    long recordedOrder) {
  public BackupPosition {
    if (order < 0 || order > reachedOrder) {
      throw new IllegalArgumentException(
          "a backup that has reached order ID %d cannot have order ID %d"
              .formatted(reachedOrder, order));
    }
  }

  /**
   * Compares this with a store.
   *
   * @param head has every slot that was decided when the backup asked
   * @param records gives the record of an order ID above the floor
   */
  public Continuity in(Head head, LongFunction<JournalRecord> records) {
    long last = head.order().order();
    if (last < reachedOrder) {
      return broken("it ends at order ID %,d, but the backup has reached %,d", last, reachedOrder);
    }
    if (head.slot().slot() < slot) {
      return broken(
          "its log ends at slot %,d, but the backup has seen %,d", head.slot().slot(), slot);
    }
    if (digest != null && order >= head.retention().floor()) {
      if (!hasSameJournal(digest, head, records) || !hasSameTime(head, records)) {
        return broken("its journal differs from the backup's at order ID %,d", order);
      }
      if (order == reachedOrder) {
        return new Continuity.Proved();
      }
    }
    return byLastBackup(head.settings().lastBackup().order());
  }

  /** The record at the floor may be gone, but the next one continues its digest. */
  private boolean hasSameJournal(Digest saved, Head head, LongFunction<JournalRecord> records) {
    if (order == head.order().order()) {
      return saved.equals(head.order().digest());
    }
    JournalRecord next = records.apply(order + 1);
    return next.origin().slot() >= slot && new RecordChain(order, saved).isContinuedBy(next);
  }

  /** A script that fills a new store gives it the same digests each time, but other times. */
  private boolean hasSameTime(Head head, LongFunction<JournalRecord> records) {
    long millis;
    if (order == head.order().order()) {
      millis = head.times().lastMillis();
    } else if (order == head.retention().floor()) {
      millis = head.times().floorMillis();
    } else {
      millis = records.apply(order).origin().stamp().timeMillis();
    }
    return millis == timeMillis || millis == 0 || timeMillis == 0;
  }

  /** The order ID of a store's last backup never falls, and outlives its records. */
  private Continuity byLastBackup(long recorded) {
    if (recorded < recordedOrder) {
      return broken("it does not know that it was saved through order ID %,d", recordedOrder);
    }
    return recorded == reachedOrder || reachedOrder == 0
        ? new Continuity.Proved()
        : new Continuity.Unproved();
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static Continuity broken(String format, Object... values) {
    return new Continuity.Broken(String.format(Locale.ROOT, format, values));
  }
}
