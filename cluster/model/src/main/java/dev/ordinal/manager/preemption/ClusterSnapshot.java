package dev.ordinal.manager.preemption;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.List;
import java.util.Optional;

/** What the {@link PreemptionPlanner} asks about a cluster at one moment. */
public interface ClusterSnapshot {
  Moment now();

  /** The order ID of this state. */
  long order();

  SharingPolicy policy();

  Reservations reservations();

  /** All registered instances, by ID. */
  List<InstanceAllocations> instances();

  Optional<InstanceAllocations> instance(String id);

  /** What a share with a quota uses, including the tasks that are stopping. */
  Resources usage(String share);

  /** The tasks of a gang that have not stopped. */
  List<Allocation> gang(String group);

  boolean isProtected(Allocation task);

  /** Whether the task counts towards the healthy minimum of its service. */
  boolean isHealthy(Allocation task);

  /** How many healthy tasks a service has above its minimum; below 0 if it lacks some. */
  long spareTasks(String group);
}
