package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.List;

/**
 * A new task and the instances that a scheduler chose for it.
 *
 * @param places the task on each of them, the best first; the store takes the first that has
 *     capacity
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
    places = sized(places, need);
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

  /** Returns the task on the best instance. */
  @Internal
  public Task task() {
    return places.getFirst();
  }

  /** Returns this launch with only its best instance. */
  @Internal
  public Launch onFirst() {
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

  /** A task records the size that its launch takes, even if its scheduler has written another. */
  private static List<Task> sized(List<Task> places, Need need) {
    String cpu = Long.toString(need.cpu());
    String memory = Long.toString(need.memory());
    List<Task> tasks = new ArrayList<>(places);
    tasks.replaceAll(task -> task.withSize(cpu, memory));
    return List.copyOf(tasks);
  }
}
