package dev.ordinal.embedded;

import dev.ordinal.local.Ports;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.LastAddresses;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.InProcessReplicas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** The data directories of an embedded store, and the addresses of its replicas. */
record StoreFolder(Path path, Members members) {
  /** This gives the fewest threads, and the same ones on every machine. */
  private static final int PROCESSORS = 2;

  /** Formats a new store, unless the folder has one. */
  static StoreFolder open(Path path, int replicas) {
    if (replicas != 1 && replicas != 3) {
      throw new IllegalArgumentException("an embedded store has 1 or 3 replicas, not " + replicas);
    }
    if (Files.exists(dir(path, 1))) {
      return new StoreFolder(path, storedMembers(path, replicas));
    }
    Members members = onFreePorts(replicas);
    UUID cluster = UUID.randomUUID();
    for (int node : members.nodes()) {
      Formatting.founder(dir(path, node), cluster, node, members, Profile.SMALL);
    }
    return new StoreFolder(path, members);
  }

  private static Members storedMembers(Path path, int replicas) {
    Members stored = LastAddresses.remembered(dir(path, 1));
    if (stored.nodes().isEmpty()
        || !stored.byNode().values().stream().allMatch(StoreFolder::isLoopback)) {
      throw new IllegalArgumentException(
          dir(path, 1) + " is not a replica of an embedded store; use another folder");
    }
    if (stored.nodes().size() != replicas) {
      throw new IllegalArgumentException(
          "the number of replicas in %s is %d, not %d; give that number, or use another folder"
              .formatted(path, stored.nodes().size(), replicas));
    }
    // No peer looks for a single replica, so it can move.
    return replicas == 1 && !isFree(stored.member(1)) ? onFreePorts(1) : stored;
  }

  private static boolean isLoopback(NodeAddress address) {
    return address.peers().isLoopback() && address.clients().isLoopback();
  }

  private static boolean isFree(NodeAddress address) {
    return Ports.isFree(address.peers().port()) && Ports.isFree(address.clients().port());
  }

  private static Members onFreePorts(int replicas) {
    return Members.onLoopback(Ports.free(2 * replicas));
  }

  private static Path dir(Path path, int node) {
    return path.resolve("node-" + node);
  }

  List<String> clientAddresses() {
    return members.byNode().values().stream().map(each -> each.clients().toString()).toList();
  }

  ServerConfig config(int node) {
    Addressing addressing =
        new Addressing(
            members.member(node), null, null, new Addressing.Metrics.Nowhere(), List.of(), null);
    ServerConfig.Node identity = new ServerConfig.Node(dir(path, node), node, null);
    return InProcessReplicas.config(identity, addressing, members.nodes().size())
        .withProcessors(PROCESSORS);
  }
}
