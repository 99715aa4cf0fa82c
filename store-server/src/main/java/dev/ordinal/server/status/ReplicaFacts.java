package dev.ordinal.server.status;

import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.health.Health;
import dev.ordinal.server.peer.PeerNetwork;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The inputs of status, member lists and metrics that are outside the replica.
 *
 * @param leaderChanges how often this replica saw a new leader since it started
 * @param gate knows how full the store is
 * @param health gives the latest sample of its progress
 */
public record ReplicaFacts(
    ServerConfig config,
    DataFolder folder,
    PeerNetwork peers,
    LongSupplier leaderChanges,
    WriteGate gate,
    Supplier<Health> health) {
  public int node() {
    return config.node().number();
  }
}
