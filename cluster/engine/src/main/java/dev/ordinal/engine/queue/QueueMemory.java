package dev.ordinal.engine.queue;

import dev.ordinal.manager.catalog.Catalog;

/** Holds what a program remembers of a cluster's queues between its passes. Thread-safe. */
record QueueMemory(PastUsage usage, FittingInstances fitting, Stalls stalls) {
  QueueMemory() {
    this(new PastUsage(), new FittingInstances(), new Stalls());
  }

  /** Returns the memory that all users of the catalog's mirror share. */
  static QueueMemory of(Catalog seen, String cluster) {
    return seen.documents().ofCluster(cluster, QueueMemory.class, QueueMemory::new);
  }
}
