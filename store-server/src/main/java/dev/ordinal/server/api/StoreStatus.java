package dev.ordinal.server.api;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.state.Head;
import dev.ordinal.server.quota.DiskSpace;

/**
 * The state of one replica. The three parts are read one after the other, not atomically.
 *
 * @param consensus role, leader, members and log positions
 * @param head the last applied slot and order ID, the retention and the settings
 * @param space how much of its disk quota the store uses
 */
public record StoreStatus(ReplicaView consensus, Head head, DiskSpace space) {}
