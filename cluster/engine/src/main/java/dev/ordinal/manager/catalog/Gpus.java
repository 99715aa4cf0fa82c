package dev.ordinal.manager.catalog;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of GPUs. A GPU has no row while it is unused, the ID of its task while one has it whole,
 * and a counter of its free thousandths once it is shared.
 *
 * <p>All three use one key. So whole and shared use exclude each other in the store, also for
 * schedulers of 0.3.0, which take a GPU only if it has no row. Shares only add to the counter, so
 * they do not conflict. After the last share the counter is idle, until a task takes the whole GPU
 * or the {@link Sweep} deletes it.
 */
final class Gpus {
  private Gpus() {}

  /** The free thousandths of the GPU that has this row. */
  static int freeMilli(@Nullable Row row) {
    if (row == null) {
      return Gpu.WHOLE;
    }
    return row.content() instanceof Counter free ? Math.clamp(free.value(), 0, Gpu.WHOLE) : 0;
  }

  /**
   * What a launch adds to take the GPUs of its task. It is refused if a rival has taken the room,
   * or has begun to share a GPU that was planned as unused.
   *
   * @param planned the instance before this task, with earlier launches that {@code seen} lacks
   */
  static Alternative claim(Catalog seen, Task task, Need need, Free planned) {
    List<Guard> guards = new ArrayList<>();
    List<Operation> operations = new ArrayList<>();
    List<String> ids = task.gpuIds();
    int milli = need.gpu().milli();
    for (String id : ids) {
      Key key = key(task, id);
      boolean hasCounter =
          !planned.devices().contains(new Gpu(id, Gpu.WHOLE))
              || seen.view().get(key).filter(row -> row.content() instanceof Counter).isPresent();
      if (need.gpu().isShare()) {
        operations.add(
            hasCounter
                ? Operation.add(key, -milli)
                : Operation.createCounter(key, new Counter(Gpu.WHOLE - milli, 0, Gpu.WHOLE))
                    .asBlind());
        continue;
      }
      guards.add(hasCounter ? Guard.counterAtLeast(key, Gpu.WHOLE) : Guard.absent(key));
      if (hasCounter) {
        operations.add(Operation.delete(key).asBlind());
      }
      operations.add(Operation.put(key, Value.of(task.id())).asBlind());
    }
    if (ids.size() < need.gpus()) {
      guards.add(
          Guard.exists(Keys.GPUS.key(task.clusterName(), task.instanceId()))); // Never holds.
    }
    return new Alternative(guards, operations);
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
    // A program of 0.2.0 drops the IDs when it rewrites a task.
    Stream<Row> rows =
        keys.isEmpty()
            ? view.scan(Keys.GPUS.under(task.clusterName(), task.instanceId()))
            : keys.stream().flatMap(key -> view.get(key).stream());
    rows.filter(row -> row.content().equals(Value.of(task.id())))
        .map(Row::key)
        .toList()
        .forEach(view::delete);
  }

  /**
   * Chooses the GPUs of launches that no planner has given any. Such a task keeps only its first
   * instance, so that it takes nothing from a later task of the transaction.
   */
  static List<Launch> assigned(Catalog seen, List<Launch> launches) {
    Map<String, Optional<Instance>> hosts = new HashMap<>();
    List<Launch> assigned = new ArrayList<>();
    for (Launch launch : launches) {
      Task task = launch.task();
      if (launch.need().gpus() == 0 || !launch.rooms().isEmpty()) {
        assigned.add(launch);
        continue;
      }
      Optional<Instance> host =
          hosts.computeIfAbsent(
              task.containerInstanceArn(),
              _ ->
                  seen.instanceState(task.clusterName(), task.instanceId())
                      .map(InstanceState::forPlacement));
      TaskDefinition definition =
          seen.definition(task.taskDefinitionArn()).orElseThrow().with(task.overrides());
      Free room = host.map(Instance::free).orElseGet(() -> new Free(0, 0, new TreeSet<>()));
      assigned.add(launch.onFirst().withGpus(definition, List.of(room)));
      hosts.put(task.containerInstanceArn(), host.map(it -> it.with(launch.need(), task.group())));
    }
    return assigned;
  }

  private static Key key(Task task, String gpu) {
    return Keys.gpu(task.clusterName(), task.instanceId(), gpu);
  }
}
