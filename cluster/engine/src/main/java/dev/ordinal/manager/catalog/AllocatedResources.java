package dev.ordinal.manager.catalog;

import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.share.Resources;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds up the CPU and memory that are taken on one instance. It reads only the tasks that have
 * changed since the last call. For one thread.
 */
@Internal
public final class AllocatedResources {
  /** By {@link Placed} row. A mirror keeps an unchanged row as the same object. */
  private IdentityHashMap<Row, Resources> sizes = new IdentityHashMap<>(0);

  Resources on(Catalog seen, String cluster, String instance) {
    List<Row> rows = seen.view().scan(Keys.PLACED.under(cluster, instance)).toList();
    IdentityHashMap<Row, Resources> known = sizes;
    sizes = new IdentityHashMap<>(rows.size());
    Resources sum = InstanceAudit.taken(seen, cluster, instance, List.of());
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
