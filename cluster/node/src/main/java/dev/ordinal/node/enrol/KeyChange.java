package dev.ordinal.node.enrol;

import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.registry.KeyRevisions;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Upgrades;
import java.util.List;
import java.util.Map;

/** Changes the {@link KeyBundle} of all servers. */
public record KeyChange(ServerAccess server) {
  /**
   * The bundle in force. Throws a passing failure while this server's node has not installed it.
   */
  public KeyBundle current() {
    KeyBundle own = server.folder().bundle().read();
    if (KeyRevisions.current(server.client().snapshot())
            .map(KeyRevisions.Revision::number)
            .orElse(0L)
        != own.revision()) {
      throw new EcsException(EcsException.Kind.SERVER, "waiting for %s", server.settings().name());
    }
    return own;
  }

  /** Gives {@code next} to every server, and then puts it in force. */
  public void commit(KeyBundle next) throws InterruptedException {
    commit(next, () -> {});
  }

  /** The same, and runs {@code whenAccepted} between the two. */
  void commit(KeyBundle next, Runnable whenAccepted) throws InterruptedException {
    Snapshot view = server.client().snapshot();
    List<Machine> servers = Machines.servers(view);
    Map<String, String> versions = Upgrades.versions(view);
    for (Machine each : servers) {
      if (!versions.containsKey(each.name())) {
        throw new EcsException(
            EcsException.Kind.SERVER,
            "waiting for %s, which still starts or needs an upgrade",
            each.name());
      }
    }
    try (JoinClient client = new JoinClient(server.folder())) {
      for (Machine each : servers) {
        client.offer(each.endpoints(), next, each.equals(servers.getFirst()));
      }
    }
    whenAccepted.run();
    new KeyRevisions(server.client()).commit(next, servers);
  }
}
