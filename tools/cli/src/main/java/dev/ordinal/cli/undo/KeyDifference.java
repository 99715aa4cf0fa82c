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
    return before != null && after != null && !before.isPermanent() && before.hasContentOf(after);
  }

  /** Whether the key is a pool that differs only in its use. */
  public boolean isOnlyUse() {
    return before != null && before.isWrittenAs(after);
  }

  /** Whether the key is a pool in either state. */
  boolean isOfPool() {
    return KeyContent.pool(before) != null || KeyContent.pool(after) != null;
  }

  boolean changesAllocations() {
    return !KeyContent.allocations(before).equals(KeyContent.allocations(after));
  }

  /** Whether the key has allocations in both states, and they differ. */
  boolean isMove() {
    return changesAllocations()
        && !KeyContent.allocations(before).isEmpty()
        && !KeyContent.allocations(after).isEmpty();
  }
}
