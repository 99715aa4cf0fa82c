package dev.ordinal.engine.commit;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.StoredTags;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the guards and writes of one launch.
 *
 * @param seen the catalog that the launch was planned on
 */
record LaunchWrites(Catalog seen, Launch launch) {
  /**
   * Returns the launch as one group of a transaction. Several schedulers can place tasks on one
   * instance at the same time. The store skips an instance if it has changed, if a resource runs
   * short, or if another task of the group was faster there. It refuses the launch if it skips all
   * instances.
   *
   * <p>A single instance is guarded by the version of its record. That check belongs to the whole
   * group, so each of several instances is guarded by the record's content.
   */
  Group group() {
    Task first = launch.task();
    List<Task> places = launch.places();
    Group.Builder group =
        Group.builder().require(Guard.absent(Keys.TASKS.key(first.clusterName(), first.id())));
    group.require(Guard.absent(ArchiveKeys.of(Keys.TASKS.key(first.clusterName(), first.id()))));
    if (first.setup().request().clientToken() != null) {
      group.require(
          Guard.absent(ArchiveKeys.of(UnplacedRows.stoppedKey(first.clusterName(), first.id()))));
    }
    if (places.size() == 1) {
      Key record = Keys.INSTANCES.key(first.clusterName(), first.instanceId());
      group.read(new Group.ReadKey(record, seen.view().order()));
    }
    // The store mostly takes the first, so that one is written last and stays in the cache.
    List<Alternative> alternatives = new ArrayList<>();
    for (int place = places.size() - 1; place >= 0; place--) {
      alternatives.addFirst(alternative(place));
    }
    alternatives.forEach(group::alternative);
    if (launch.looksAtTasks()) {
      for (Task place : places) {
        KeyRange tasks = Keys.PLACED.under(place.clusterName(), place.instanceId());
        group.read(new Group.ReadRange(tasks, seen.view().order()));
      }
    }
    return group.build();
  }

  private Alternative alternative(int place) {
    Task task = launch.places().get(place);
    Need need = launch.need();
    String cluster = task.clusterName();
    String instance = task.instanceId();
    String id = task.id();
    Key key = Keys.TASKS.key(cluster, id);
    List<Guard> guards = new ArrayList<>();
    guards.add(Guard.exists(Keys.AGENTS.key(cluster, instance)));
    if (launch.places().size() > 1) {
      guards.add(unchanged(Keys.INSTANCES.key(cluster, instance)));
    }
    List<Operation> operations = new ArrayList<>();
    operations.add(Operation.add(Keys.freeCpu(cluster, instance), -need.cpu()));
    operations.add(Operation.add(Keys.freeMemory(cluster, instance), -need.memory()));
    operations.add(Operation.add(Keys.count(cluster, ClusterCounter.PENDING), 1));
    operations.add(put(key, seen.documents().write(key, task)));
    operations.add(
        put(
            Keys.PLACED.key(cluster, instance, id),
            Documents.write(Charges.placed(seen, task, need))));
    if (!launch.tags().isEmpty()) {
      operations.add(
          put(Keys.tags(ResourceName.of(task)), Documents.write(new StoredTags(launch.tags()))));
    }
    for (Port port : need.ports()) {
      Key taken = Keys.port(cluster, instance, port);
      guards.add(Guard.absent(taken));
      operations.add(put(taken, Value.of(id)));
    }
    if (need.gpus() > 0) {
      Alternative gpus = GpuWrites.take(seen, task, need, launch.rooms().get(place));
      guards.addAll(gpus.guards());
      operations.addAll(gpus.operations());
    } else if (!launch.rooms().isEmpty()) {
      Free planned = launch.rooms().get(place);
      if (planned.gpuMilli() > 0) {
        guards.add(Guard.counterAtLeast(Keys.freeCpu(cluster, instance), planned.cpu()));
      }
    }
    Key lastStart = Keys.alone(cluster, instance, task.group());
    operations.add(put(lastStart, Value.of(id)));
    if (launch.isAlone()) {
      guards.add(unchanged(lastStart));
    }
    return new Alternative(guards, operations);
  }

  /** Returns a guard that holds while {@code key} has the content that it has in {@code seen}. */
  private Guard unchanged(Key key) {
    return seen.view()
        .get(key)
        .map(row -> Guard.valueEquals(key, row.value()))
        .orElseGet(() -> Guard.absent(key));
  }

  private static Operation put(Key key, Value value) {
    return Operation.put(key, value).asBlind();
  }
}
