package dev.ordinal.engine.quota;

import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.share.Resources;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds up the CPU and memory that are taken on one instance. It reads only the tasks that have
 * changed since the last call. For one thread.
 */
public final class AllocatedResources {
  /**
   * Holds the size of each task by its {@link Placed} row. A mirror keeps an unchanged row as the
   * same object.
   */
  private IdentityHashMap<Row, Resources> sizes = new IdentityHashMap<>(0);

  Resources on(Catalog seen, String cluster, String instance) {
    List<Row> rows = seen.view().scan(Keys.PLACED.under(cluster, instance)).toList();
    IdentityHashMap<Row, Resources> known = sizes;
    sizes = new IdentityHashMap<>(rows.size());
    Resources sum = Resources.NONE;
    for (Row row : rows) {
      Resources size = known.computeIfAbsent(row, _ -> size(seen, cluster, Keys.last(row.key())));
      sizes.put(row, size);
      sum = sum.plus(size);
    }
    return sum;
  }

  private static Resources size(Catalog seen, String cluster, String id) {
    return seen.tasks(cluster, Stream.of(id))
        .filter(task -> !task.progress().isStopped())
        .map(task -> Charges.size(seen, task))
        .findAny()
        .orElse(Resources.NONE);
  }
}
