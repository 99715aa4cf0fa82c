package dev.ordinal.manager.catalog;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives GPUs to the tasks of one transaction.
 *
 * <p>Placement only counts GPUs. Their IDs are chosen here, where all launches of a transaction are
 * known. A GPU in use has a row with its task's ID, and a launch requires that row to be absent. So
 * of two managers that choose the same GPU, only one commits.
 */
final class Gpus {
  private final Catalog seen;

  /** The GPUs that no earlier launch of this transaction has got, by the instance's ARN. */
  private final Map<String, Deque<String>> left = new HashMap<>();

  private Gpus(Catalog seen) {
    this.seen = seen;
  }

  /** The IDs of an instance's GPUs that no task has. */
  static List<String> free(Catalog seen, String cluster, String id, ContainerInstance instance) {
    return instance.gpuIds().stream()
        .filter(gpu -> seen.view().get(Keys.gpu(cluster, id, gpu)).isEmpty())
        .toList();
  }

  /** The rows of the GPUs that {@code task} has now. */
  static List<Key> heldBy(Catalog seen, Task task) {
    return seen.view()
        .scan(Keys.GPUS.under(task.clusterName(), task.instanceId()))
        .filter(row -> row.value().text().equals(task.id()))
        .map(Row::key)
        .toList();
  }

  /** The rows that the launch of {@code task} creates. */
  static List<Key> wantedBy(Task task) {
    return task.gpuIds().stream()
        .map(gpu -> Keys.gpu(task.clusterName(), task.instanceId(), gpu))
        .toList();
  }

  /**
   * Returns the launches with the IDs of their GPUs. A task with GPUs keeps only its first
   * instance, so that it takes none from a later task of the transaction.
   */
  static List<Launch> assigned(Catalog seen, List<Launch> launches) {
    Gpus gpus = new Gpus(seen);
    return launches.stream()
        .map(launch -> launch.need().gpus() == 0 ? launch : launch.on(gpus.assign(launch.task())))
        .toList();
  }

  /** Gives the task as many of the GPUs that it needs as are free. */
  private Task assign(Task task) {
    Deque<String> free = left.computeIfAbsent(task.containerInstanceArn(), _ -> free(task));
    List<ContainerDefinition> defined =
        seen.definition(task.taskDefinitionArn())
            .orElseThrow()
            .with(task.overrides())
            .containerDefinitions();
    List<Container> containers = new ArrayList<>();
    for (Container container : task.progress().containers()) {
      int count = Math.min(defined.get(containers.size()).gpus(), free.size());
      containers.add(
          count == 0
              ? container
              : container.withGpus(Stream.generate(free::pop).limit(count).toList()));
    }
    return task.with(Task.Progress.begun(containers));
  }

  private Deque<String> free(Task task) {
    String cluster = task.clusterName();
    Optional<ContainerInstance> instance = seen.instance(cluster, task.instanceId());
    return new ArrayDeque<>(
        instance.map(each -> free(seen, cluster, task.instanceId(), each)).orElse(List.of()));
  }

  /** A guard that never holds, for a task that has not got all its GPUs. */
  static Guard shortage(Task task) {
    return Guard.exists(Keys.GPUS.key(task.clusterName(), task.instanceId()));
  }
}
