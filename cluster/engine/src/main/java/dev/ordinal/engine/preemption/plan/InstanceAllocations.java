package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;

/**
 * Holds an instance and its tasks. It sums them up once, so a search can skip the instance cheaply.
 */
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
    tasks.stream().filter(task -> !task.isLongRunning()).forEach(each -> each.releaseTo(free));
    this.vacated = free.instance();
    tasks.stream().filter(Allocation::isLongRunning).forEach(each -> each.releaseTo(free));
    this.empty = free.instance();
  }

  String id() {
    return instance.id();
  }

  Instance instance() {
    return instance;
  }

  /** Returns the tasks in the order in which they become victims. */
  public List<Allocation> tasks() {
    return tasks;
  }

  List<Allocation> stopping() {
    return stopping;
  }

  /** Returns the instance as it would be with only its services and daemons. */
  Instance vacated() {
    return vacated;
  }

  Instance empty() {
    return empty;
  }

  Resources capacity() {
    return new Resources(empty.free().cpu(), empty.free().memory(), empty.free().gpuMilli());
  }
}
