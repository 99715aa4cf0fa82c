package dev.ordinal.journal.state;

/**
 * What one owner has in the state. Bytes are counted as the store's bounds count them.
 *
 * @param leases granted, or made for a time to live
 * @param leasedKeys attached to these leases, claimed counters included
 */
public record Holding(
    int sessions, long sessionBytes, int leases, int leasedKeys, long leaseBytes) {
  public static final Holding NONE = new Holding(0, 0, 0, 0, 0);
}
