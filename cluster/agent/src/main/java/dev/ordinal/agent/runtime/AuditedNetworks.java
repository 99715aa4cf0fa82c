package dev.ordinal.agent.runtime;

import com.google.common.collect.EvictingQueue;
import dev.ordinal.manager.network.Directory;
import java.util.Optional;
import java.util.Queue;

/** Knows which starts can rely on the last audit, which has cost several processes. Thread-safe. */
final class AuditedNetworks {
  /** Tasks use the default network, that with DNS, and that of the cluster. */
  private static final int NETWORKS_MAX = 3;

  private final Queue<String> ids = EvictingQueue.create(NETWORKS_MAX);
  private Optional<Directory> applied = Optional.empty();

  /** Notes that the Docker network with this ID was there before an audit. */
  synchronized void audited(String network) {
    if (!ids.contains(network)) {
      ids.add(network);
    }
  }

  /** Notes that the machine was made to agree with this directory. */
  synchronized void applied(Directory directory) {
    applied = Optional.of(directory);
  }

  synchronized boolean covers(Optional<String> network, Optional<Directory> directory) {
    return network.filter(ids::contains).isPresent() && applied.equals(directory);
  }
}
