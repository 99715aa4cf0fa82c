package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Tenure;
import org.jspecify.annotations.Nullable;

/**
 * An uncommitted write: the key's new state, its lifetime, and the claims on it.
 *
 * @param tenure null if the key keeps the lease that it had before the transaction, or has none
 */
public record Write(KeyState state, @Nullable Tenure tenure, Claims claims) {
  public static final Write DELETED = new Write(KeyState.DELETED, Tenure.FOREVER, Claims.NONE);
}
