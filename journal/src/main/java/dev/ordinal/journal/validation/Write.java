package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Tenure;

/** An uncommitted write: the key's new state, its lifetime, and the claims on it. */
public record Write(KeyState state, Tenure tenure, Claims claims) {
  public static final Write DELETED = new Write(KeyState.DELETED, Tenure.FOREVER, Claims.NONE);
}
