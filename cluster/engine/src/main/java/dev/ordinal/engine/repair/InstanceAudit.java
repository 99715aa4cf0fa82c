package dev.ordinal.engine.repair;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Gpus;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the counters, ports, GPUs and task list of one instance with its tasks. */
public final class InstanceAudit {
  private final Catalog seen;
  private final String cluster;
  private final String id;
  private final SortedMap<String, Task> tasks = new TreeMap<>();
  private final List<Discrepancy> found = new ArrayList<>();

  /** {@code live} are its readable tasks that have not stopped. */
  InstanceAudit(Catalog seen, String cluster, String id, List<Task> live) {
    this.seen = seen;
    this.cluster = cluster;
    this.id = id;
    live.forEach(task -> tasks.put(task.id(), task));
  }

  /** Returns the discrepancies of the instance. Call it only once. */
  List<Discrepancy> discrepancies(ContainerInstance instance) {
    checkTaskList();
    // The capacity of an unreadable task is unknown, and must not be given away.
    if (found.stream().allMatch(each -> each.correction() != null)) {
      checkRoom(instance);
      checkDevices();
    }
    return found;
  }

  private void checkTaskList() {
    for (Row row : seen.view().scan(Keys.PLACED.under(cluster, id)).toList()) {
      String task = Keys.last(row.key());
      if (tasks.containsKey(task)) {
        continue;
      }
      if (seen.hasTask(cluster, task) && seen.tasks(cluster, Stream.of(task)).findAny().isEmpty()) {
        found.add(
            new Discrepancy(
                Keys.TASKS.key(cluster, task), "is unreadable; correct or delete it", null));
      } else {
        correct(Operation.delete(row.key()), "names a task that is not there");
      }
    }
    for (Task task : tasks.values()) {
      if (Charges.stored(seen, task)
          .filter(row ->
              row.lastStatus() == task.progress().lastStatus()
                  && row.desiredStatus() == task.progress().desiredStatus())
          .isEmpty()) {
        Key key = Charges.placedKey(task);
        Group correction =
            Group.builder()
                .read(Keys.TASKS.key(cluster, task.id()))
                .operation(Operation.delete(key))
                .operation(Operation.put(key, Documents.write(Charges.updated(seen, task))))
                .build();
        found.add(new Discrepancy(key, "does not show its task", correction));
      }
    }
  }

  private void checkRoom(ContainerInstance instance) {
    Resources all = Resources.of(instance);
    Resources free = all.minus(Charges.total(seen, tasks.values()));
    Key record = Keys.INSTANCES.key(cluster, id);
    checkFree(Keys.freeCpu(cluster, id), free.cpu(), all.cpu(), Group.builder().read(record));
    checkFree(
        Keys.freeMemory(cluster, id), free.memory(), all.memory(), Group.builder().read(record));
  }

  /** An overbooked counter becomes negative, so that every task can give back what it has. */
  private void checkFree(Key key, long free, long all, Group.Builder premises) {
    Discrepancy.ofCounter(
            seen, key, new Counter(free, Math.min(0, free), Math.max(all, free)), premises)
        .ifPresent(found::add);
    if (free < 0) {
      found.add(
          new Discrepancy(key, "is overbooked by %d; stop a task there".formatted(-free), null));
    }
  }

  private void checkDevices() {
    SortedMap<Key, String> owners = new TreeMap<>();
    SortedMap<Key, Long> shared = new TreeMap<>();
    for (Task task : tasks.values()) {
      Need need = Charges.taken(seen, task);
      need.ports().forEach(port -> owners.put(Keys.port(cluster, id, port), task.id()));
      for (String gpu : task.gpuIds()) {
        if (need.gpu().isShare()) {
          shared.merge(Keys.gpu(cluster, id, gpu), need.gpu().totalMilli(), Long::sum);
        } else {
          owners.put(Keys.gpu(cluster, id, gpu), task.id());
        }
      }
    }
    shared.forEach((key, milli) -> checkFree(key, Gpu.WHOLE - milli, Gpu.WHOLE, sameTasks()));
    owners.forEach((key, task) -> {
      if (!shared.containsKey(key) && seen.view().get(key).isEmpty()) {
        correct(Operation.put(key, Value.of(task)), "is missing, and should name task " + task);
      }
    });
    Stream.of(Keys.PORTS, Keys.GPUS)
        .flatMap(kind -> seen.view().scan(kind.under(cluster, id)))
        .filter(
            row -> !shared.containsKey(row.key()) && isStale(row, owners.containsKey(row.key())))
        .forEach(row -> correct(Operation.delete(row.key()), "belongs to no task that is there"));
  }

  /** The ports of the system name no task, and a GPU keeps its idle counter for a while. */
  private boolean isStale(Row row, boolean hasOwner) {
    return row.content() instanceof Value owner
        ? !owner.text().isEmpty() && !tasks.containsKey(owner.text())
        : hasOwner || Gpus.freeMilli(row) < Gpu.WHOLE;
  }

  private void correct(Operation correction, String problem) {
    found.add(
        new Discrepancy(correction.key(), problem, sameTasks().operation(correction).build()));
  }

  private Group.Builder sameTasks() {
    return Group.builder().read(Keys.PLACED.under(cluster, id));
  }
}
