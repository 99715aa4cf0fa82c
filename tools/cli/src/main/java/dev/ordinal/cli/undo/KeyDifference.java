package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import org.jspecify.annotations.Nullable;

/**
 * A key whose content or lease differs between two states. Null: the key does not exist in that
 * state.
 */
public record KeyDifference(Key key, @Nullable KeyContent before, @Nullable KeyContent after) {
  /** The write that undoes this difference. It makes the key permanent. */
  public KeyDifference undone() {
    return new KeyDifference(
        key, after, before == null ? null : KeyContent.permanent(before.content()));
  }

  /** Whether only the key's lease or time to live could undo this difference. */
  public boolean needsOldLease() {
    return before != null
        && after != null
        && !before.isPermanent()
        && before.content().equals(after.content());
  }
}
