package dev.ordinal.manager.remote;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.model.Cluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --cluster} of a verb that concerns all clusters of a store: a picocli mixin.
 */
public final class AnyClusterOption {
  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "Fail unless the store has this cluster. The command concerns all clusters.")
  private @Nullable String cluster;

  /** Throws {@link EcsException} if the caller has named a cluster that it cannot see. */
  public void check(VerbContext context) {
    if (cluster != null) {
      String name = Cluster.nameIn(cluster);
      context.rights().require(ClusterRight.READ_CLUSTER, name);
      String _ = TaskSelection.activeCluster(context.store().current(), name);
    }
  }
}
