package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;

/** The state before the transaction, on which its guards, bounds and operations are evaluated. */
public interface CurrentState {
  /** What {@code key} holds; {@link KeyState#DELETED} if it does not exist. */
  KeyState state(Key key);

  LeaseView leases();

  /** The first {@code max} existing keys of {@code range}, ascending. */
  List<Key> existing(KeyRange range, int max);
}
