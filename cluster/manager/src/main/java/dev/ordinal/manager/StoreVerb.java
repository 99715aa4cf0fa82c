package dev.ordinal.manager;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.remote.OneClusterVerb;
import dev.ordinal.manager.remote.VerbContext;

/** A verb that works on the live state of one active cluster. */
abstract class StoreVerb extends OneClusterVerb {
  private Rights rights = Rights.ALL;

  /** Returns the exit code. */
  abstract int run(ClusterStore store, String cluster);

  /**
   * Requires what the verb needs besides the right to read the cluster. A change of the rules needs
   * all of {@code ecs/}, so that those who submit work cannot change them.
   */
  abstract void requireMore(Rights rights, String cluster);

  @Override
  protected final int run(VerbContext context) {
    rights = context.rights();
    String cluster = cluster(rights, ClusterRight.READ_CLUSTER);
    requireMore(rights, cluster);
    ClusterStore store = context.mirror().get();
    return run(store, TaskSelection.activeCluster(store.current(), cluster));
  }

  /** Returns what the caller may do with the cluster's work, while the verb runs. */
  final Ownership caller() {
    return caller(rights);
  }
}
