package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.Optional;

/** Shows a cluster at one moment to the {@link PreemptionPlanner}. */
public interface ClusterSnapshot {
  Moment now();

  /** Returns the order ID of this state. */
  long order();

  SharingPolicy policy();

  Reservations reservations();

  /** Returns all registered instances, by ID. */
  List<InstanceAllocations> instances();

  Optional<InstanceAllocations> instance(String id);

  /** Returns what a share with a quota uses, including the tasks that are stopping. */
  Resources usage(String share);

  /** Returns the tasks of a gang that have not stopped. */
  List<Allocation> gang(String group);

  boolean isProtected(Allocation task);

  /** Returns whether the task counts towards the healthy minimum of its service. */
  boolean isHealthy(Allocation task);

  /**
   * Returns how many healthy tasks a service has above its minimum. The number is negative if it
   * has too few.
   */
  long spareTasks(String group);

  /** Returns whether the healthy minimum of a service gives way to another share's guarantee. */
  boolean yieldsToGuarantees(String group);

  /** Returns what the task's owner starts after a preemption, if that is one task that may move. */
  Optional<Restart> restart(Allocation task);

  /** Describes the task that follows a preempted one. */
  record Restart(Need need, Rules rules) {
    boolean fits(Instance instance) {
      return Planner.obstacle(instance, need, rules) == null;
    }
  }
}
