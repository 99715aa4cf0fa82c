package dev.ordinal.client.internal.wire;

import java.util.List;

/**
 * What the store keeps of a row beside its key, its content and its order ID. Most rows share
 * {@link #PLAIN}.
 *
 * @param createdAt 0 if the row was written once
 * @param expiry the ID of its lease, which is negative for a time to live; 0 for none
 * @param allocations as sent, because a mirror replaces most rows unread
 */
public record RowDetails(
    long createdAt,
    long writes,
    long expiry,
    boolean isPool,
    List<dev.ordinal.proto.store.v1.Allocation> allocations) {
  public static final RowDetails PLAIN = new RowDetails(0, 1, 0, false, List.of());

  /** Takes the fields of the wire, where the oldest stored rows have 0 writes. */
  public static RowDetails of(
      long createdAt,
      long writes,
      long expiry,
      boolean isPool,
      List<dev.ordinal.proto.store.v1.Allocation> allocations) {
    if (writes > 1) {
      return new RowDetails(createdAt, writes, expiry, isPool, allocations);
    }
    return expiry == 0 && !isPool && allocations.isEmpty()
        ? PLAIN
        : new RowDetails(0, 1, expiry, isPool, allocations);
  }
}
