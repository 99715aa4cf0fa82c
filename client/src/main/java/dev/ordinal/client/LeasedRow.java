package dev.ordinal.client;

/**
 * A row with the lease that it was written with.
 *
 * @param lease the lease's ID, negative for a time to live. It is {@link #NO_LEASE} for a permanent
 *     key, and for one that was last written before feature level 0.3
 */
public record LeasedRow(Row row, long lease) {
  public static final long NO_LEASE = 0;
}
