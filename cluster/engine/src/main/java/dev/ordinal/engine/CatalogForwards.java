package dev.ordinal.engine;

import dev.ordinal.engine.commit.DirectLaunches;
import dev.ordinal.engine.preemption.ReplacementReservations;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.EngineForwards;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Task;
import java.util.List;

/** Serves the methods of the catalog that need the engine. */
public final class CatalogForwards implements EngineForwards {
  public CatalogForwards() {}

  @Override
  public boolean launch(ClusterStore store, Catalog seen, List<Launch> launches, boolean together) {
    return DirectLaunches.commit(store, seen, launches, together);
  }

  @Override
  public void reserveForReplacement(Catalog seen, Draft draft, Task before, Task.Progress after) {
    new ReplacementReservations(seen, draft).afterUpdate(before, after);
  }

  @Override
  public void repairCounters(ClusterStore store, String cluster) {
    boolean _ = new CounterRepair(store, cluster).repairAndLog();
  }
}
