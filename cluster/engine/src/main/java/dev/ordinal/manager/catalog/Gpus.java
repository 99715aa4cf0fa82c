package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of GPUs. A GPU has no row while it is unused, the ID of its task while one has it whole,
 * and a counter of its free thousandths once it is shared.
 *
 * <p>All three use one key. So whole and shared use exclude each other in the store. Shares only
 * add to the counter, so they do not conflict. After the last share the counter is idle, until a
 * task takes the whole GPU or the sweep deletes it.
 */
@Internal
public final class Gpus {
  private Gpus() {}

  /** The free thousandths of the GPU that has this row. */
  public static int freeMilli(@Nullable Row row) {
    if (row == null) {
      return Gpu.WHOLE;
    }
    return row.content() instanceof Counter free ? Math.clamp(free.value(), 0, Gpu.WHOLE) : 0;
  }

  /** Frees the GPUs of a task that has stopped. */
  static void release(TransactionView view, Task task, GpuNeed need) {
    if (need.count() == 0) {
      return;
    }
    List<Key> keys = task.gpuIds().stream().map(id -> key(task, id)).toList();
    if (need.isShare()) {
      keys.forEach(key -> view.add(key, need.milli()));
      return;
    }
    // A task that release 0.2.0 rewrote lacks the IDs.
    Stream<Row> rows =
        keys.isEmpty()
            ? view.scan(Keys.GPUS.under(task.clusterName(), task.instanceId()))
            : keys.stream().flatMap(key -> view.get(key).stream());
    rows.filter(row -> row.content().equals(Value.of(task.id())))
        .map(Row::key)
        .toList()
        .forEach(view::delete);
  }

  public static Key key(Task task, String gpu) {
    return Keys.gpu(task.clusterName(), task.instanceId(), gpu);
  }
}
