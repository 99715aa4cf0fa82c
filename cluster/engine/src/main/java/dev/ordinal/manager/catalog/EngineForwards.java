package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Some methods of {@link ClusterStore} and {@link TaskUpdates} need the engine. They call it
 * through this service, which the same jar provides. So the catalog does not depend on it.
 */
@Internal
public interface EngineForwards {
  EngineForwards ENGINE =
      ServiceLoader.load(EngineForwards.class, EngineForwards.class.getClassLoader())
          .findFirst()
          .orElseThrow(() ->
              new IllegalStateException(
                  ("META-INF/services/%s is missing; keep the service files"
                          + " of ordinal-cluster-engine when you repackage it")
                      .formatted(EngineForwards.class.getName())));

  /** Implements {@link ClusterStore#launch}. */
  boolean launch(ClusterStore store, Catalog seen, List<Launch> launches, boolean together);

  /** Reserves the resources of a task that ends with this update, if another will replace it. */
  void reserveForReplacement(Catalog seen, Draft draft, Task before, Task.Progress after);

  /** Corrects the counters of a cluster, because one has refused an update. */
  void repairCounters(ClusterStore store, String cluster);
}
