package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import org.jspecify.annotations.Nullable;

/**
 * A key whose content or lease differs between two states. Null: the key does not exist in that
 * state.
 */
public record KeyDifference(Key key, @Nullable KeyContent before, @Nullable KeyContent after) {
  /** Whether the key expires in both states, and has the same content. */
  public boolean isOnlyOtherEnd() {
    return before != null
        && after != null
        && !before.isPermanent()
        && !after.isPermanent()
        && before.hasContentOf(after);
  }

  /** Whether the key has the same content in both states, and a time to live of any length. */
  public boolean isOnlyOtherTimeToLive() {
    return before != null && before.hasTimeToLive() && before.isSameAs(after);
  }

  /** Whether it only follows from other rows: the use of a pool, or the row of a name. */
  public boolean isOnlyUse() {
    KeyContent old = KeyContent.unlessName(before);
    return old == null ? KeyContent.unlessName(after) == null : old.isWrittenAs(after);
  }

  public boolean givesTimeToLive() {
    return after != null && after.hasTimeToLive();
  }

  /** Whether the key has allocations only in the earlier state. */
  public boolean freesAll() {
    return changesAllocations() && KeyContent.allocations(after).isEmpty();
  }

  /** Whether the key is a pool or a name in either state. */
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
