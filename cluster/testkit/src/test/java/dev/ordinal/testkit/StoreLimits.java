package dev.ordinal.testkit;

import java.time.Duration;

/** Brings the store of a simulated cluster to limits that a client would take long to reach. */
public final class StoreLimits {
  private StoreLimits() {}

  public static void takeAllLeases(SimulatedCluster cluster) {
    cluster.journal.takeAllLeases(Duration.ofHours(1));
  }
}
