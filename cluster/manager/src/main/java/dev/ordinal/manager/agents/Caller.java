package dev.ordinal.manager.agents;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Attribution;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who has opened a channel to this manager.
 *
 * @param accessKey the ID of the key that signed; empty: this manager has no keys
 * @param address of the connection
 * @param host the header {@code Host} of its request
 */
public record Caller(
    Optional<String> accessKey, InetSocketAddress address, String host, Supplier<Rights> rights) {
  /** Throws {@code EcsException} unless the caller has {@code right} on the cluster now. */
  public void require(ClusterRight right, String cluster) {
    rights.get().require(right, Attribution.inCluster(cluster));
  }

  /** Returns what it may do now with the work of a cluster. */
  public Ownership in(String cluster) {
    return rights.get().in(Attribution.inCluster(cluster));
  }
}
