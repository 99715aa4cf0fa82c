package dev.ordinal.replay.play;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.testkit.SimulatedCluster;

/** The playback's way to the store. */
final class PlayedStore {
  private ClusterStore clusters;
  private long lastOrder;

  PlayedStore(SimulatedCluster cluster) {
    this.clusters = cluster.store();
    cluster.onCommit(committed -> lastOrder = committed.order().value());
  }

  ClusterStore clusters() {
    return clusters;
  }

  /** Returns the state after all commits so far. */
  Catalog catalog() {
    return clusters.await(lastOrder);
  }

  /**
   * Closes the mirror of the test kit, and shares that of a program which suffers no faults. So
   * each change is indexed once, as in a node.
   */
  void shareWith(ClusterStore program) {
    clusters.close();
    clusters = program.share();
  }
}
