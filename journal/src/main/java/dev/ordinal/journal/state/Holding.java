package dev.ordinal.journal.state;

/**
 * The sessions and leases of one owner. Bytes have the same fixed weights as in the store's limits.
 *
 * @param leases those that were granted
 * @param leasedKeys attached to these leases, claimed counters included
 */
public record Holding(
    int sessions, long sessionBytes, int leases, int leasedKeys, long leaseBytes) {
  public static final Holding NONE = new Holding(0, 0, 0, 0, 0);
}
