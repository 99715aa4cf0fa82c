package dev.ordinal.chaos;

import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Formats the three replicas of a new store in this JVM, which saves three starts of a JVM. */
final class Founders {
  private static final int NODES = 3;

  private Founders() {}

  static LocalCluster start(Launcher launcher, Path folder) throws InterruptedException {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, NODES);
    Map<Integer, NodeAddress> members = new TreeMap<>();
    for (int i = 0; i < NODES; i++) {
      members.put(
          i + 1,
          new NodeAddress(
              new HostPort("127.0.0.1", layout.peerPorts().get(i)),
              new HostPort("127.0.0.1", layout.clientPorts().get(i))));
    }
    UUID cluster = UUID.randomUUID();
    for (int node : members.keySet()) {
      Formatting.founder(
          folder.resolve("node-" + node), cluster, node, new Members(members), Profile.SMALL);
    }
    return LocalCluster.start(launcher, layout, false);
  }
}
