package dev.ordinal.server.backup;

import java.util.UUID;

/**
 * What a restore has made.
 *
 * @param history the ID of the new history, as clients see it
 * @param firstOrder the order ID of the restored state; the first commit gets the next one
 */
public record RestoredStore(UUID cluster, long history, long firstOrder, long rows, long leases) {}
