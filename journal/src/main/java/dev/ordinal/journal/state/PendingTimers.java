package dev.ordinal.journal.state;

/**
 * The expiries and renewals that wait for a tick.
 *
 * @param nextMillis the replicated time of the next expiry; {@link Long#MAX_VALUE} if there is none
 * @param unsettled the number of leases and sessions renewed since the last tick
 */
public record PendingTimers(long nextMillis, int unsettled) {}
