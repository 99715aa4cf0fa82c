package dev.ordinal.cli.undo;

import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a key holds, and for how long.
 *
 * @param lease the ID of its lease, which is negative for a time to live; 0 for none
 * @param ttlMillis the time to live that it is to be written with; 0 for a row that was read
 */
public record KeyContent(Stored stored, long lease, long ttlMillis) {
  private static final long PERMANENT = 0;
  private static final long TIME_TO_LIVE = -1;

  static KeyContent withTimeToLive(Stored stored, long ttlMillis) {
    return new KeyContent(stored, TIME_TO_LIVE, ttlMillis);
  }

  public static KeyContent permanent(Stored stored) {
    return new KeyContent(stored, PERMANENT, 0);
  }

  static KeyContent read(Row row) {
    return new KeyContent(Stored.of(row), Internals.details(row).expiry(), 0);
  }

  public Content content() {
    return stored.content();
  }

  /** Null for a key that does not exist. */
  public static @Nullable KeyContent of(@Nullable Row row) {
    return row == null ? null : read(row);
  }

  public boolean isPermanent() {
    return lease == PERMANENT;
  }

  public boolean hasLease() {
    return lease > 0;
  }

  public boolean hasTimeToLive() {
    return lease < 0;
  }

  /** Whether {@code side} can depend on a lease. */
  public static boolean needsTrace(@Nullable KeyContent side) {
    return side != null && (!side.isPermanent() || side.content() instanceof Counter);
  }

  /** Null unless {@code side} is a pool or a name. */
  static @Nullable Pool pool(@Nullable KeyContent side) {
    return side == null ? null : side.stored.pool();
  }

  static boolean isName(@Nullable KeyContent side) {
    Pool pool = pool(side);
    return pool != null && pool.isName();
  }

  /** The row of a name comes and goes with its holder. To a writer, it does not exist. */
  static @Nullable KeyContent unlessName(@Nullable KeyContent side) {
    return isName(side) ? null : side;
  }

  static List<Allocation> allocations(@Nullable KeyContent side) {
    return side == null ? List.of() : side.stored.allocations();
  }

  static List<Key> heldPools(@Nullable KeyContent side) {
    return allocations(side).stream().map(Allocation::pool).toList();
  }

  /** What {@code side} holds of one pool. */
  static List<Allocation> heldOf(Key pool, @Nullable KeyContent side) {
    return allocations(side).stream().filter(each -> each.pool().equals(pool)).toList();
  }

  static boolean isReservation(Allocation held) {
    return held.kind() == Allocation.Kind.RESERVATION;
  }

  static boolean reserves(@Nullable KeyContent side) {
    return allocations(side).stream().anyMatch(KeyContent::isReservation);
  }

  /** {@code side} with other allocations. Only a value has any. */
  static @Nullable KeyContent holding(@Nullable KeyContent side, List<Allocation> held) {
    return side != null && side.stored.isValue()
        ? new KeyContent(side.stored.holding(held), side.lease, side.ttlMillis)
        : side;
  }

  static List<Allocation> withoutReservations(@Nullable KeyContent side) {
    return allocations(side).stream().filter(Predicate.not(KeyContent::isReservation)).toList();
  }

  /** Two times to live are the same, because a row does not tell their length. */
  boolean isSameAs(@Nullable KeyContent other) {
    return other != null
        && hasContentOf(other)
        && (lease == other.lease || (hasTimeToLive() && other.hasTimeToLive()));
  }

  boolean hasContentOf(KeyContent other) {
    return stored.equals(other.stored);
  }

  /** As {@link #isSameAs}, but without the use of a pool, which only follows from other rows. */
  boolean isWrittenAs(@Nullable KeyContent other) {
    Pool own = pool(this);
    Pool theirs = pool(other);
    return (own != null && theirs != null)
        ? own.capacity().equals(theirs.capacity())
            && own.labels().equals(theirs.labels())
            && own.isClosed() == theirs.isClosed()
            && own.isName() == theirs.isName()
        : isSameAs(other);
  }
}
