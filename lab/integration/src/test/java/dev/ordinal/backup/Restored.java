package dev.ordinal.backup;

import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;

/** Restores a backup, and runs the new store in this process. */
final class Restored {
  private Restored() {}

  /** Restores each of two members by itself, as separate machines do. */
  static TestCluster start(Path backup, long order, long base, long above, Path data) {
    return TestCluster.startOn(
        data,
        2,
        store -> {
          for (int node : store.members().nodes()) {
            Typed.backup(
                    "restore",
                    backup,
                    "--to=" + order,
                    "--base=" + base,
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
