package dev.ordinal.manager.catalog;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A new task and the instances that a scheduler chose for it.
 *
 * @param places the task on each of them, the best first; the store takes the first that has room
 * @param isAlone whether no other task of its group may run on the instance
 * @param looksAtTasks whether the choice depends on all tasks of these instances
 * @param tags of the task
 * @param rooms what was free on each instance in the plan; empty: the launch does not depend on it
 */
public record Launch(
    List<Task> places,
    Need need,
    boolean isAlone,
    boolean looksAtTasks,
    List<Tag> tags,
    List<Free> rooms) {
  public Launch {
    places = Charges.recordedIn(places, need);
    tags = List.copyOf(tags);
    rooms = List.copyOf(rooms);
  }

  /** The GPUs are chosen at the commit. */
  public Launch(
      List<Task> places, Need need, boolean isAlone, boolean looksAtTasks, List<Tag> tags) {
    this(places, need, isAlone, looksAtTasks, tags, List.of());
  }

  /** Without tags. */
  public Launch(List<Task> places, Need need, boolean isAlone, boolean looksAtTasks) {
    this(places, need, isAlone, looksAtTasks, List.of());
  }

  /** The task on the best instance. */
  Task task() {
    return places.getFirst();
  }

  /** The same without a choice for the store. */
  Launch onFirst() {
    return new Launch(
        List.of(task()), need, isAlone, looksAtTasks, tags, rooms.stream().limit(1).toList());
  }

  /**
   * Chooses the task's GPUs in each place.
   *
   * @param definition with the task's overrides
   * @param planned what is free in each place, with the launches that come before this one
   */
  @Internal
  public Launch withGpus(TaskDefinition definition, List<Free> planned) {
    if (need.gpus() == 0) {
      return this;
    }
    List<Task> given = new ArrayList<>();
    for (Task place : places) {
      given.add(
          GpuRequirements.assign(place, definition, planned.get(given.size()).gpusFor(need.gpu())));
    }
    return new Launch(given, need, isAlone, looksAtTasks, tags, planned);
  }

  /**
   * The same, but it skips an instance with free GPUs if a rival has taken CPU there. Otherwise all
   * rivals would take the same spare CPU, and strand those GPUs. Tasks with GPUs need no such
   * guard, because they collide on the device.
   *
   * @param planned as for {@link #withGpus}
   */
  @Internal
  public Launch sparingCpu(List<Free> planned) {
    return new Launch(places, need, isAlone, looksAtTasks, tags, planned);
  }

  /**
   * The launch as part of a transaction. Several schedulers can place tasks on one instance at the
   * same time. An instance is skipped if it has changed, if room or a port runs short, or if
   * another task of the group was faster there; the launch is refused if all of them are skipped.
   *
   * <p>A single instance is guarded by the version of its record. That check belongs to the whole
   * group, so each of several instances is guarded by the record's content.
   */
  Group group(Catalog seen) {
    Task first = task();
    Group.Builder group =
        Group.builder().require(Guard.absent(Keys.TASKS.key(first.clusterName(), first.id())));
    if (places.size() == 1) {
      Key record = Keys.INSTANCES.key(first.clusterName(), first.instanceId());
      group.read(new Group.ReadKey(record, seen.view().order()));
    }
    // The store mostly takes the first, so that one is written last and stays in the cache.
    List<Alternative> alternatives = new ArrayList<>();
    for (int place = places.size() - 1; place >= 0; place--) {
      alternatives.addFirst(alternative(seen, place));
    }
    alternatives.forEach(group::alternative);
    if (looksAtTasks) {
      for (Task place : places) {
        KeyRange tasks = Keys.PLACED.under(place.clusterName(), place.instanceId());
        group.read(new Group.ReadRange(tasks, seen.view().order()));
      }
    }
    return group.build();
  }

  private Alternative alternative(Catalog seen, int place) {
    Task task = places.get(place);
    String cluster = task.clusterName();
    String instance = task.instanceId();
    String id = task.id();
    Key key = Keys.TASKS.key(cluster, id);
    List<Guard> guards = new ArrayList<>();
    guards.add(Guard.exists(Keys.AGENTS.key(cluster, instance)));
    if (places.size() > 1) {
      guards.add(unchanged(seen, Keys.INSTANCES.key(cluster, instance)));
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
    if (!tags.isEmpty()) {
      operations.add(put(Keys.tags(ResourceName.of(task)), Documents.write(new StoredTags(tags))));
    }
    for (Port port : need.ports()) {
      Key taken = Keys.port(cluster, instance, port);
      guards.add(Guard.absent(taken));
      operations.add(put(taken, Value.of(id)));
    }
    if (need.gpus() > 0) {
      Alternative gpus = Gpus.claim(seen, task, need, rooms.get(place));
      guards.addAll(gpus.guards());
      operations.addAll(gpus.operations());
    } else if (!rooms.isEmpty()) {
      Free planned = rooms.get(place);
      if (planned.gpuMilli() > 0) {
        guards.add(Guard.counterAtLeast(Keys.freeCpu(cluster, instance), planned.cpu()));
      }
    }
    Key lastStart = Keys.alone(cluster, instance, task.group());
    operations.add(put(lastStart, Value.of(id)));
    if (isAlone) {
      guards.add(unchanged(seen, lastStart));
    }
    return new Alternative(guards, operations);
  }

  /** Holds as long as {@code key} has the content that it has in {@code seen}. */
  private static Guard unchanged(Catalog seen, Key key) {
    return seen.view()
        .get(key)
        .map(row -> Guard.valueEquals(key, row.value()))
        .orElseGet(() -> Guard.absent(key));
  }

  private static Operation put(Key key, Value value) {
    return Operation.put(key, value).asBlind();
  }

  /** The conflict behind a refusal of this group. */
  static Conflict conflict(Refusal refusal) {
    Key key = refusal.key();
    if (key != null && Keys.GPUS.under().contains(key)) {
      return Conflict.ROOM;
    }
    return switch (refusal.kind()) {
      case BOUND -> Conflict.ROOM;
      case PHANTOM -> Conflict.TASKS;
      case NOT_A_COUNTER -> Conflict.INSTANCE;
      case GUARD -> guarded(refusal.key());
      case WRITE, DELETE -> isOfInstance(refusal.key()) ? Conflict.INSTANCE : Conflict.OTHER;
      case JOURNAL_MOVED,
          IS_A_COUNTER,
          COUNTER_EXISTS,
          INITIAL_OUT_OF_BOUNDS,
          RANGE_TOO_LARGE,
          LEASE_ENDED,
          LEASE_FULL,
          UNRECOGNIZED ->
          Conflict.OTHER;
    };
  }

  private static Conflict guarded(@Nullable Key key) {
    if (key == null || Keys.PORTS.has(key)) {
      return Conflict.PORT;
    } else if (Keys.FREE.has(key) || Keys.RESERVED.has(key) || Keys.USAGE.has(key)) {
      return Conflict.ROOM;
    } else if (Keys.SHARING.has(key)) {
      return Conflict.OTHER;
    } else if (Keys.TASKS.has(key)) {
      return Conflict.STARTED;
    } else if (Keys.AGENTS.has(key)) {
      return Conflict.AGENT;
    }
    return isOfInstance(key) ? Conflict.INSTANCE : Conflict.TASKS;
  }

  private static boolean isOfInstance(@Nullable Key key) {
    return key != null && Keys.INSTANCES.has(key);
  }
}
