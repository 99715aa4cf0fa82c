package dev.ordinal.server.status;

import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.peer.PeerNetwork;
import java.util.function.LongSupplier;

/**
 * The inputs of status, member lists and metrics that are outside the replica.
 *
 * @param leaderChanges how often this replica saw a new leader since it started
 * @param gate knows how full the store is
 */
public record ReplicaFacts(
    ServerConfig config,
    DataFolder folder,
    PeerNetwork peers,
    LongSupplier leaderChanges,
    WriteGate gate) {
  public int node() {
    return config.node().number();
  }
}
