package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Leaves the items of a cluster alone while an operator has paused the scheduler there. */
record PausableReconciler(String scheduler, Reconciler inner) implements Reconciler {
  private static final Pattern CLUSTER = Pattern.compile("[^/]{1,255}");

  @Override
  public List<Name> all(Catalog seen) {
    return inner.all(seen);
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    return inner.affected(seen, change);
  }

  /** The {@link WorkQueue} treats a change of the policy like one of the instances. */
  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    // A reconciler may name its items by any text.
    return CLUSTER.matcher(item.cluster()).matches()
            && Sharing.policy(seen, item.cluster()).isPaused(scheduler)
        ? Revisit.WITH_INSTANCES
        : inner.reconcile(seen, item, shares);
  }

  @Override
  public Duration pauseMax() {
    return inner.pauseMax();
  }
}
