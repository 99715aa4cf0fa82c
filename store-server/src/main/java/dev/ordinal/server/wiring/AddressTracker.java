package dev.ordinal.server.wiring;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.data.LastAddresses;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the addresses of this node and the members. It caches them outside the log, for a start
 * after the log was discarded.
 */
final class AddressTracker implements AutoCloseable {
  private final DataFolder folder;
  private final int node;
  private final Members before;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("addresses").daemon().factory());
  private volatile @Nullable NodeAddress own;

  AddressTracker(DataFolder folder, int node) {
    this.folder = folder;
    this.node = node;
    this.before = LastAddresses.remembered(folder.dir());
    Configuration.Member self = folder.configuration().member(node);
    NodeAddress configured = self == null ? null : NodeAddress.parseOrNull(self.address());
    this.own = configured == null ? before.byNode().get(node) : configured;
  }

  /** The last known address of this node; null if there is none. */
  @Nullable NodeAddress own() {
    return own;
  }

  /** Records {@code address} as this node's address. */
  void settle(NodeAddress address) {
    own = address;
    Map<Integer, NodeAddress> known = new TreeMap<>(before.byNode());
    known.put(node, address);
    LastAddresses.remember(folder.dir(), new Members(known));
    follow(folder.configuration());
  }

  /** Seed addresses, for a node that is not in its own configuration. */
  List<HostPort> seeds() {
    return isMember(folder.configuration())
        ? List.of()
        : before.without(node).byNode().values().stream().map(NodeAddress::peers).toList();
  }

  /** Called on the consensus thread when {@code now} takes effect. Never waits for the disk. */
  void followSoon(Configuration now) {
    writer.execute(() -> follow(now));
  }

  private void follow(Configuration now) {
    Map<Integer, NodeAddress> known = new TreeMap<>();
    for (Configuration.Member member : now.members()) {
      NodeAddress address = NodeAddress.parseOrNull(member.address());
      if (address != null) {
        known.put(member.node(), address);
      }
    }
    NodeAddress here = own;
    if (here != null && !known.isEmpty()) {
      known.put(node, here);
      LastAddresses.remember(folder.dir(), new Members(known));
    }
    if (isMember(now)) {
      folder.forgetFormer();
    }
  }

  private boolean isMember(Configuration configuration) {
    return configuration.names(node, folder.identity().disk());
  }

  @Override
  public void close() {
    writer.close();
  }
}
