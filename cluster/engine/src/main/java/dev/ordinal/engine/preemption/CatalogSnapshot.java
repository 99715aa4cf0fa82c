package dev.ordinal.engine.preemption;

import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.InstanceAllocations;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.TaskEnds;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.workload.Workloads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster's snapshot from one catalog. It reads the tasks of an instance again only after
 * that has changed. For one thread.
 */
final class CatalogSnapshot implements ClusterSnapshot {

  private final String cluster;
  private final Catalog seen;
  private final Moment now;
  private final SharingPolicy policy;
  private final Reservations reservations;
  private final Workloads workloads;
  private final Map<String, List<Allocation>> gangs = new HashMap<>();
  private final Map<String, Long> spare = new HashMap<>();
  private @Nullable List<InstanceAllocations> all;

  /** {@code seen} must not record its reads. */
  CatalogSnapshot(Catalog seen, String cluster, Moment now) {
    this.cluster = cluster;
    this.seen = seen;
    this.now = now;
    this.workloads = new Workloads(seen, cluster);
    this.policy = Sharing.policy(seen, cluster);
    this.reservations = ReservationRows.in(seen, cluster);
  }

  @Override
  public Moment now() {
    return now;
  }

  @Override
  public long order() {
    return seen.order();
  }

  @Override
  public SharingPolicy policy() {
    return policy;
  }

  @Override
  public Reservations reservations() {
    return reservations;
  }

  @Override
  public Resources usage(String share) {
    return Sharing.usage(seen, cluster, share);
  }

  @Override
  public List<InstanceAllocations> instances() {
    if (all == null) {
      all =
          seen.instanceStatesFrom(cluster, "")
              .filter(state -> state.instance().isRegistered())
              .map(this::allocationsOn)
              .toList();
    }
    return all;
  }

  @Override
  public Optional<InstanceAllocations> instance(String id) {
    return seen.instanceState(cluster, id)
        .filter(state -> state.instance().isRegistered())
        .map(this::allocationsOn);
  }

  private InstanceAllocations allocationsOn(InstanceState state) {
    return seen.documents()
        .derived(
            state,
            InstanceAllocations.class,
            () ->
                new InstanceAllocations(
                    ReservationRows.unreserved(seen, cluster, state.id()).orElseThrow(),
                    seen.tasksOn(cluster, state.id()).stream()
                        .map(task -> allocation(task.value()))
                        .toList()));
  }

  private Allocation allocation(Task task) {
    return Workloads.hasFixedKind(task) && !task.progress().isToStop()
        ? seen.documents().derived(task, Allocation.class, () -> read(task))
        : read(task);
  }

  private Allocation read(Task task) {
    return new Allocation(
        task.id(),
        kind(task),
        task.group(),
        workloads.entitlement(task),
        Slot.of(task.instanceId(), Charges.taken(seen, task), task.gpuIds()),
        task.createdAt(),
        Overruns.stopMillis(containers(task)),
        task.progress().isToStop()
            ? Objects.requireNonNullElse(task.progress().times().stoppingAt(), now)
            : null,
        TaskEnds.millis(seen, task));
  }

  /** Nothing replaces a preempted task in place, so its resources become free. */
  private Allocation.Kind kind(Task task) {
    return switch (task.progress().wasPreempted() ? Workloads.Kind.TASK : workloads.kind(task)) {
      case TASK -> Allocation.Kind.TASK;
      case GANG -> Allocation.Kind.GANG;
      case SERVICE -> Allocation.Kind.SERVICE;
      case DAEMON -> Allocation.Kind.DAEMON;
    };
  }

  private List<ContainerDefinition> containers(Task task) {
    return Charges.definition(seen, task)
        .map(TaskDefinition::containerDefinitions)
        .orElse(List.of());
  }

  @Override
  public List<Allocation> gang(String group) {
    return gangs.computeIfAbsent(
        group, _ -> workloads.gang(group).stream().map(this::allocation).toList());
  }

  @Override
  public Optional<Restart> restart(Allocation victim) {
    return seen.task(cluster, victim.id())
        .map(Versioned::value)
        .flatMap(task ->
            Charges.definition(seen, task)
                .flatMap(definition ->
                    workloads
                        .rulesOfRestart(task, definition)
                        .map(rules -> new Restart(Needs.of(task, definition), rules))));
  }

  /** A team protects its tasks only from its own service, or it could keep borrowed capacity. */
  @Override
  public boolean isProtected(Allocation task) {
    return seen.protection(cluster, task.id(), now).isPresent()
        && !workloads.isCreatedByTeam(task.group());
  }

  @Override
  public boolean isHealthy(Allocation task) {
    return seen.task(cluster, task.id()).map(Versioned::value).filter(this::isHealthy).isPresent();
  }

  private boolean isHealthy(Task task) {
    return task.isRunning()
        && !task.progress().isToStop()
        && seen.isConnected(cluster, task.instanceId())
        && switch (task.progress().healthStatus()) {
          case HEALTHY -> true;
          case UNHEALTHY -> false;
          case UNKNOWN ->
              ServerChecks.of(task).findAny().isEmpty()
                  && (NoEffect.includes(task, "healthCheck")
                      || containers(task).stream()
                          .noneMatch(each -> each.isEssential() && each.healthCheck() != null));
        };
  }

  @Override
  public long spareTasks(String group) {
    return spare.computeIfAbsent(
        group,
        _ ->
            workloads
                .minimumHealthy(group)
                .map(least -> healthyTasks(group) - least)
                .orElse(Long.MAX_VALUE));
  }

  @Override
  public boolean yieldsToGuarantees(String group) {
    return workloads.isCreatedByTeam(group);
  }

  private long healthyTasks(String group) {
    return seen.liveTasksFrom(cluster, group, "").filter(this::isHealthy).count();
  }
}
