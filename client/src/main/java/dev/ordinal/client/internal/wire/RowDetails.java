package dev.ordinal.client.internal.wire;

import java.util.List;

/**
 * What the store keeps of a row beside its key, its content and its order ID. Most rows share
 * {@link #PLAIN}.
 *
 * @param createdAt 0 if the row was written once
 * @param expiry the ID of its lease, which is negative for a time to live; 0 for none
 * @param allocations as sent, because a mirror replaces most rows unread
 * @param deadlineMillis a replica's estimate of the end of its time to live; 0 for none
 */
public record RowDetails(
    long createdAt,
    long writes,
    long expiry,
    boolean isPool,
    List<dev.ordinal.proto.store.v1.Allocation> allocations,
    long deadlineMillis) {
  public static final RowDetails PLAIN = new RowDetails(0, 1, 0, false, List.of(), 0);

  /** Takes the fields of the wire, where the oldest stored rows have 0 writes. */
  public static RowDetails of(
      long createdAt,
      long writes,
      long expiry,
      boolean isPool,
      List<dev.ordinal.proto.store.v1.Allocation> allocations) {
    if (writes > 1) {
      return new RowDetails(createdAt, writes, expiry, isPool, allocations, 0);
    }
    return expiry == 0 && !isPool && allocations.isEmpty()
        ? PLAIN
        : new RowDetails(0, 1, expiry, isPool, allocations, 0);
  }

  /** The same with another {@link #deadlineMillis}. */
  public RowDetails endingAt(long millis) {
    return millis == deadlineMillis
        ? this
        : new RowDetails(createdAt, writes, expiry, isPool, allocations, millis);
  }
}
