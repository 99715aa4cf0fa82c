package dev.ordinal.engine.commit;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Gpus;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Takes GPUs for new tasks. {@link Gpus} describes their rows. */
final class GpuWrites {
  private GpuWrites() {}

  /**
   * Returns the guards and writes that take a task's GPUs. They fail if another scheduler has taken
   * a GPU, or has begun to share one that was planned as unused.
   *
   * @param planned the instance before this task, with earlier launches that {@code seen} lacks
   */
  static Alternative take(Catalog seen, Task task, Need need, Free planned) {
    List<Guard> guards = new ArrayList<>();
    List<Operation> operations = new ArrayList<>();
    List<String> ids = task.gpuIds();
    int milli = need.gpu().milli();
    for (String id : ids) {
      Key key = Gpus.key(task, id);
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
}
