package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Holds an instance and its tasks. It sums them up once, so a search can skip the instance cheaply.
 */
public final class InstanceAllocations {
  private final Instance instance;
  private final List<Allocation> tasks;
  private final List<Allocation> stopping;
  private final Instance vacated;
  private final Instance empty;
  private final Map<String, Resources> usage = new HashMap<>();
  private final Map<String, Resources> usageWithGpus = new HashMap<>();

  /**
   * @param instance with its reserved capacity as free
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
    tasks.stream().filter(task -> !task.isStopping()).forEach(this::count);
  }

  private void count(Allocation task) {
    usage.merge(task.entitlement().share(), task.slot().amount(), Resources::plus);
    if (!task.slot().gpus().isEmpty()) {
      usageWithGpus.merge(task.entitlement().share(), task.slot().amount(), Resources::plus);
    }
  }

  /** Returns what the tasks of a share use here, without those that are stopping. */
  Resources usage(String share, boolean onlyWithGpus) {
    return (onlyWithGpus ? usageWithGpus : usage).getOrDefault(share, Resources.NONE);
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
  public Instance vacated() {
    return vacated;
  }

  /**
   * Returns the instance without the tasks and reservations of one scheduler.
   *
   * @param canSuspend whether a running task with this ID is still its own
   */
  public Instance usableBy(
      String scheduler, Predicate<String> canSuspend, Reservations all, Moment now) {
    FreeResources free = new FreeResources(instance);
    tasks.stream()
        .filter(task -> task.entitlement().scheduler().equals(scheduler))
        .filter(task -> task.isStopping() ? !task.isOverdue(now) : canSuspend.test(task.id()))
        .forEach(task -> task.releaseTo(free));
    all.on(id()).stream()
        .filter(each -> !each.entitlement().scheduler().equals(scheduler))
        .forEach(each -> each.slotsOn(id()).forEach(free::take));
    return free.instance();
  }

  /** Returns whether a task of this scheduler is stopping here. */
  public boolean hasStopsOf(String scheduler) {
    return stopping.stream().anyMatch(task -> task.entitlement().scheduler().equals(scheduler));
  }

  /** Returns the instance without any task. */
  public Instance empty() {
    return empty;
  }

  Resources capacity() {
    return amounts(empty.free());
  }

  /**
   * Returns the rank up to which tasks must leave to free this much. The instance must have tasks.
   */
  Entitlement rankToFree(Resources wanted) {
    Resources free = amounts(instance.free());
    for (Allocation task : tasks) {
      free = free.plus(task.slot().amount());
      if (wanted.fitsIn(free)) {
        return task.entitlement();
      }
    }
    return tasks.getLast().entitlement();
  }

  private static Resources amounts(Free free) {
    return new Resources(free.cpu(), free.memory(), free.gpuMilli());
  }
}
