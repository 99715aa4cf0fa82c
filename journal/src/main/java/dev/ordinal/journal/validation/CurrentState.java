package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.settings.ReplayRules;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state before the transaction, on which its guards, bounds and operations are evaluated. */
public interface CurrentState {
  /** The current version of {@code key} without its value; null if the key does not exist. */
  @Nullable VersionHeader header(Key key);

  /** The value of {@code key}; null if it is missing or a counter. This may read the disk. */
  @Nullable Value value(Key key);

  LeaseView leases();

  /** The lease of {@code key}, or its deadline as {@link Expiry#asLease}; 0 if it has neither. */
  default long leaseOf(Key key) {
    VersionHeader header = header(key);
    // A version from before feature level 0.3 does not know its lease.
    return header != null && Expiry.isDeadline(header.lease())
        ? header.lease()
        : leases().leaseOf(key);
  }

  /** The replicated time. */
  long clockMillis();

  /** The first {@code max} existing keys of {@code range}, ascending. */
  List<Key> existing(KeyRange range, int max);

  /** The first {@code max} rows of {@code range} that hold {@code pool}. */
  List<Key> holders(Key pool, KeyRange range, int max);

  ReplayRules rules();
}
