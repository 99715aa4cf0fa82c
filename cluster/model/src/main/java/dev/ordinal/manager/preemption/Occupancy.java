package dev.ordinal.manager.preemption;

import dev.ordinal.scheduler.chain.Instance;
import java.util.List;

/** An instance and its tasks. It sums them up once, so a search can skip the instance cheaply. */
public final class Occupancy {
  private final Instance instance;
  private final List<Occupant> tasks;
  private final List<Occupant> stopping;
  private final Instance vacated;
  private final Instance empty;

  /**
   * @param instance with its reserved room as free
   */
  public Occupancy(Instance instance, List<Occupant> tasks) {
    this.instance = instance;
    this.tasks = tasks.stream().sorted(Occupant.WEAKEST_FIRST).toList();
    this.stopping = tasks.stream().filter(Occupant::isStopping).toList();
    Space space = new Space(instance);
    tasks.stream().filter(task -> !task.isLasting()).forEach(space::leave);
    this.vacated = space.instance();
    tasks.stream().filter(Occupant::isLasting).forEach(space::leave);
    this.empty = space.instance();
  }

  String id() {
    return instance.id();
  }

  Instance instance() {
    return instance;
  }

  /** The weakest first. */
  public List<Occupant> tasks() {
    return tasks;
  }

  List<Occupant> stopping() {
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
