package dev.ordinal.manager.remote;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.model.Cluster;
import picocli.CommandLine.Option;

/** A {@link ClusterVerb} that concerns one cluster. */
public abstract class OneClusterVerb extends ClusterVerb {
  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The cluster (default: ${DEFAULT-VALUE}).")
  private String cluster = "default";

  /** Returns the name of the cluster, if the caller has this right on it. */
  protected final String cluster(Rights rights, ClusterRight needed) {
    String name = Cluster.nameIn(cluster);
    rights.require(needed, name);
    return name;
  }
}
