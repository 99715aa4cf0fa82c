package dev.ordinal.manager.catalog;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.SandboxRules;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Stores the {@link Sandbox} of each share that has one, and applies it to the share's work. */
@Internal
public final class Sandboxes {
  /** By cluster. */
  static final Shelf<OfCluster> SHELF = new Shelf<>("sandboxes", OfCluster.class);

  /** They share one row. */
  private static final int SHARES_MAX = 500;

  private Sandboxes() {}

  record OfCluster(SortedMap<String, Sandbox> shares) {
    OfCluster {
      shares = ImmutableSortedMap.copyOf(shares);
    }
  }

  /** Returns them by share. An unreadable row counts as empty, so this must not admit work. */
  public static SortedMap<String, Sandbox> all(Catalog seen, String cluster) {
    return seen.on(SHELF, cluster).map(OfCluster::shares).orElse(ImmutableSortedMap.of());
  }

  /** Returns that of one share, likewise. */
  public static Optional<Sandbox> of(Catalog seen, String cluster, String share) {
    return Optional.ofNullable(all(seen, cluster).get(share));
  }

  private static Optional<Sandbox> strictly(Catalog seen, String cluster, String share) {
    return SHELF.strictly(seen, cluster).map(row -> row.shares().get(share));
  }

  /** Sets the sandbox of a share; null removes it. */
  public static void put(Draft draft, String cluster, String share, @Nullable Sandbox sandbox) {
    SortedMap<String, Sandbox> after = new TreeMap<>(all(draft, cluster));
    after.compute(share, (_, _) -> sandbox);
    if (after.size() > SHARES_MAX) {
      throw EcsException.client(
          "A cluster has at most %d sandboxes. Turn one off first.", SHARES_MAX);
    } else if (after.isEmpty()) {
      draft.delete(SHELF, cluster);
    } else {
      draft.put(SHELF, cluster, new OfCluster(after));
    }
  }

  public static boolean areChangedBy(Touched change) {
    return !change.on(SHELF).isEmpty();
  }

  /** Refuses new work that asks for more than the sandbox of its share gives. */
  public static void check(Catalog seen, String cluster, String share, TaskDefinition definition) {
    Optional<String> objection =
        strictly(seen, cluster, share)
            .flatMap(sandbox -> SandboxRules.objection(share, sandbox, definition));
    if (objection.isPresent()) {
      throw EcsException.client("The %s. Remove them, or use another share.", objection.get());
    }
  }

  /** Returns a definition whose tasks go only where the share's sandbox is enforced. */
  public static TaskDefinition apply(
      Catalog seen, String cluster, String share, TaskDefinition definition) {
    return of(seen, cluster, share).map(each -> each.applyTo(definition)).orElse(definition);
  }

  /** Whether the task's share has a sandbox, and the task was placed with a looser one or none. */
  public static boolean isOutside(Catalog seen, Task task) {
    return strictly(seen, task.clusterName(), task.entitlement().share())
        .filter(present -> Sandbox.of(task).filter(own -> own.isWithin(present)).isEmpty())
        .isPresent();
  }
}
