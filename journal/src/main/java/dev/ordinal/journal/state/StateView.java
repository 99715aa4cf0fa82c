package dev.ordinal.journal.state;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's read-only view of storage, as of the last written {@link Changes}. Pure code
 * has no other access to storage.
 */
public interface StateView {
  Head head();

  /**
   * The current version of {@code key}; null if it does not exist. Tombstones are hidden: each
   * replica collects them at its own time, and outcomes must not depend on that (I12, I21).
   */
  @Nullable Version latest(Key key);

  /** The header of {@link #latest}. Prefer it: it comes from memory, and a value may not. */
  default @Nullable VersionHeader header(Key key) {
    Version version = latest(key);
    return version == null ? null : VersionHeader.of(version);
  }

  /** The first {@code max} existing keys of {@code range}, ascending, at the last order ID. */
  List<Key> existingIn(KeyRange range, int max);

  /** The first {@code max} keys of {@code rows} with an allocation of {@code pool}, ascending. */
  List<Key> holders(Key pool, KeyRange rows, int max);

  /** The first {@code max} expiries of rows from {@code from} on, ascending. */
  List<Expiry> expiries(Expiry from, int max);

  @Nullable Outcome recordedOutcome(long session, long sequence);

  /** Every kept session, ascending by id. */
  List<SessionImage> sessions();

  /** Every lease that is alive, ascending by id. */
  List<LeaseImage> leases();

  /**
   * Up to {@code countMax} records after order ID {@code afterOrder}, ascending and without gaps;
   * empty if there are none, fewer than there are if they are large. Throws {@link NotRetained} if
   * the first of them is no longer kept here.
   */
  List<JournalRecord> recordsAfter(long afterOrder, int countMax);
}
