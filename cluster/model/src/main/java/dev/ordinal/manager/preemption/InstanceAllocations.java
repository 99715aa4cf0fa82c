package dev.ordinal.manager.preemption;

import dev.ordinal.scheduler.chain.Instance;
import java.util.List;

/** An instance and its tasks. It sums them up once, so a search can skip the instance cheaply. */
public final class InstanceAllocations {
  private final Instance instance;
  private final List<Allocation> tasks;
  private final List<Allocation> stopping;
  private final Instance vacated;
  private final Instance empty;

  /**
   * @param instance with its reserved room as free
   */
  public InstanceAllocations(Instance instance, List<Allocation> tasks) {
    this.instance = instance;
    this.tasks = tasks.stream().sorted(Allocation.VICTIM_ORDER).toList();
    this.stopping = tasks.stream().filter(Allocation::isStopping).toList();
    FreeResources free = new FreeResources(instance);
    tasks.stream().filter(task -> !task.isLongRunning()).forEach(free::leave);
    this.vacated = free.instance();
    tasks.stream().filter(Allocation::isLongRunning).forEach(free::leave);
    this.empty = free.instance();
  }

  String id() {
    return instance.id();
  }

  Instance instance() {
    return instance;
  }

  /** The weakest first. */
  public List<Allocation> tasks() {
    return tasks;
  }

  List<Allocation> stopping() {
    return stopping;
  }

  /** The instance with only services and daemons. */
  Instance vacated() {
    return vacated;
  }

  Instance empty() {
    return empty;
  }
}
