package dev.ordinal.journal.record;

import dev.ordinal.journal.transaction.Label;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed transaction as the journal keeps it.
 *
 * @param order its order ID, without gaps within one history
 * @param origin its slot, session and time
 * @param effects one for each changed key, in key order; may be empty
 * @param digest of the journal through this record
 * @param bytesBefore of all records before this one, by {@link RecordSize}
 * @param side for backups; null if it is not known, as in the records that version 0.2 wrote
 */
public record JournalRecord(
    long order,
    RecordOrigin origin,
    List<Label> labels,
    List<Effect> effects,
    Digest digest,
    long bytesBefore,
    @Nullable SideEffects side) {
  public JournalRecord {
    labels = List.copyOf(labels);
    effects = List.copyOf(effects);
  }

  /** A record without its side effects, as subscribers get it. */
  public JournalRecord(
      long order,
      RecordOrigin origin,
      List<Label> labels,
      List<Effect> effects,
      Digest digest,
      long bytesBefore) {
    this(order, origin, labels, effects, digest, bytesBefore, null);
  }
}
