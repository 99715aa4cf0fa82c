package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Content;
import dev.ordinal.client.Key;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a key holds, and for how long.
 *
 * @param lease as in {@link LeasedRow}
 */
public record KeyContent(Content content, long lease) {
  public static KeyContent permanent(Content content) {
    return new KeyContent(content, LeasedRow.NO_LEASE);
  }

  /** Null for a key that does not exist. */
  public static @Nullable KeyContent of(@Nullable LeasedRow row) {
    return row == null ? null : new KeyContent(row.row().content(), row.lease());
  }

  public boolean isPermanent() {
    return lease == LeasedRow.NO_LEASE;
  }

  public boolean hasLease() {
    return lease > 0;
  }

  public boolean hasTimeToLive() {
    return lease < 0;
  }

  /** Null unless {@code side} is a pool. */
  static @Nullable Pool pool(@Nullable KeyContent side) {
    return side != null && side.content instanceof Value value ? value.pool().orElse(null) : null;
  }

  static List<Allocation> allocations(@Nullable KeyContent side) {
    return side != null && side.content instanceof Value value ? value.allocations() : List.of();
  }

  /** What {@code side} holds of one pool. */
  static List<Amounts> heldOf(Key pool, @Nullable KeyContent side) {
    return allocations(side).stream()
        .filter(each -> each.pool().equals(pool))
        .map(Allocation::amounts)
        .toList();
  }

  /** Two times to live are the same, because a row does not tell their length. */
  boolean isSameAs(@Nullable KeyContent other) {
    return other != null
        && hasContentOf(other)
        && (lease == other.lease || (hasTimeToLive() && other.hasTimeToLive()));
  }

  boolean hasContentOf(KeyContent other) {
    return content.equals(other.content)
        && Objects.equals(pool(this), pool(other))
        && allocations(this).equals(allocations(other));
  }

  /** As {@link #isSameAs}, but without the use of a pool, which only follows from other rows. */
  boolean isWrittenAs(@Nullable KeyContent other) {
    Pool own = pool(this);
    Pool theirs = pool(other);
    return (own != null && theirs != null)
        ? own.capacity().equals(theirs.capacity()) && own.isClosed() == theirs.isClosed()
        : isSameAs(other);
  }
}
