package dev.ordinal.manager.remote;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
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
    String name = caller(rights).cluster();
    rights.require(needed, name);
    return name;
  }

  /** Returns what the caller may do with the work of the cluster. */
  protected final Ownership caller(Rights rights) {
    return rights.in(Attribution.inCluster(Cluster.nameIn(cluster)));
  }

  /** Refuses a thing of another cluster than the one that the caller has named, if any. */
  protected final void requireNamed(String thing, String itsCluster) {
    if (spec().commandLine().getParseResult().hasMatchedOption("--cluster")
        && !Cluster.nameIn(cluster).equals(itsCluster)) {
      throw EcsException.client("%s is not in cluster %s. Check --cluster.", thing, cluster);
    }
  }
}
