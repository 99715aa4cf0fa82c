package dev.ordinal.backup;

import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;

/** Restores a backup, and runs the new store in this process. */
final class Restored {
  private Restored() {}

  /** Restores each member by itself, as separate machines do. */
  static TestCluster start(Path backup, long order, long above, Path data, int replicas) {
    return TestCluster.startOn(
        data,
        replicas,
        store -> {
          for (int node : store.members().nodes()) {
            Typed.backup(
                    "restore",
                    backup,
                    "--to=" + order,
                    "--above=" + above,
                    "--cluster=" + store.id(),
                    "--members=" + store.members(),
                    "--node=" + node,
                    "--dir=" + store.dir(node))
                .endedWith(0);
          }
        });
  }
}
