package dev.ordinal.cli.undo;

import dev.ordinal.client.AllocationRequest;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.Pool;
import dev.ordinal.client.StoredValues;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a key holds, and for how long.
 *
 * @param lease as in {@link LeasedRow}
 * @param ttlMillis the time to live that it is to be written with; 0 for a row that was read
 */
public record KeyContent(Content content, long lease, long ttlMillis) {
  private static final long TIME_TO_LIVE = -1;

  public KeyContent(Content content, long lease) {
    this(content, lease, 0);
  }

  static KeyContent withTimeToLive(Content content, long ttlMillis) {
    return new KeyContent(content, TIME_TO_LIVE, ttlMillis);
  }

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

  /** Whether {@code side} can depend on a lease. */
  public static boolean needsTrace(@Nullable KeyContent side) {
    return side != null && (!side.isPermanent() || side.content instanceof Counter);
  }

  /** Null unless {@code side} is a pool or a name. */
  static @Nullable Pool pool(@Nullable KeyContent side) {
    return side != null && side.content instanceof Value value ? value.pool().orElse(null) : null;
  }

  static boolean isName(@Nullable KeyContent side) {
    Pool pool = pool(side);
    return pool != null && pool.isName();
  }

  /** The row of a name comes and goes with its holder. To a writer, it does not exist. */
  static @Nullable KeyContent unlessName(@Nullable KeyContent side) {
    return isName(side) ? null : side;
  }

  /** Each as the demand that makes it, which has one candidate. */
  static List<AllocationRequest> allocations(@Nullable KeyContent side) {
    return side != null && side.content instanceof Value value ? value.demands() : List.of();
  }

  static List<Key> heldPools(@Nullable KeyContent side) {
    return allocations(side).stream().map(each -> each.pools().getFirst()).toList();
  }

  /** What {@code side} holds of one pool. */
  static List<AllocationRequest> heldOf(Key pool, @Nullable KeyContent side) {
    return allocations(side).stream().filter(each -> each.pools().contains(pool)).toList();
  }

  static boolean reserves(@Nullable KeyContent side) {
    return allocations(side).stream().anyMatch(AllocationRequest::isReserving);
  }

  /** {@code side} with other allocations. Only a value has any. */
  static @Nullable KeyContent holding(@Nullable KeyContent side, List<AllocationRequest> held) {
    return side != null && side.content instanceof Value value && value.pool().isEmpty()
        ? new KeyContent(StoredValues.holding(value, held), side.lease, side.ttlMillis)
        : side;
  }

  static List<AllocationRequest> withoutReservations(@Nullable KeyContent side) {
    return allocations(side).stream()
        .filter(Predicate.not(AllocationRequest::isReserving))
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
        ? own.capacity().equals(theirs.capacity())
            && own.isClosed() == theirs.isClosed()
            && own.isName() == theirs.isName()
        : isSameAs(other);
  }
}
