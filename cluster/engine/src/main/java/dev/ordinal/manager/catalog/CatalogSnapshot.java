package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.preemption.Allocation;
import dev.ordinal.manager.preemption.ClusterSnapshot;
import dev.ordinal.manager.preemption.InstanceAllocations;
import dev.ordinal.manager.preemption.Reservations;
import dev.ordinal.manager.preemption.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a cluster in one catalog. The tasks of an instance are read again only after it has
 * changed. For one thread.
 */
@Internal
public final class CatalogSnapshot implements ClusterSnapshot {
  /** The default of agents. */
  private static final int STOP_TIMEOUT_SECONDS = 30;

  private static final String JOB_GROUP = "job:";
  private static final Shelf<JobHead> JOBS = new Shelf<>("jobs", JobHead.class);

  /** What preemption needs of a job's row. Tasks of release 0.3.0 do not store their priority. */
  record JobHead(@Nullable Request wish) {
    record Request(boolean gang, int priority) {}
  }

  private final String cluster;
  private final Catalog seen;
  private final Moment now;
  private final SharingPolicy policy;
  private final Reservations reservations;
  private final Map<String, Optional<JobHead.Request>> jobs = new HashMap<>();
  private final Map<String, List<Allocation>> gangs = new HashMap<>();
  private final Map<String, Long> spare = new HashMap<>();
  private @Nullable List<InstanceAllocations> all;

  /** {@code seen} must not record its reads. */
  public CatalogSnapshot(Catalog seen, String cluster, Moment now) {
    this.cluster = cluster;
    this.seen = seen;
    this.now = now;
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
        .occupancies()
        .get(
            state,
            _ ->
                new InstanceAllocations(
                    ReservationRows.unreserved(seen, cluster, state.id()).orElseThrow(),
                    seen.tasksOn(cluster, state.id()).stream()
                        .map(task -> allocation(task.value()))
                        .toList()));
  }

  private Allocation allocation(Task task) {
    Entitlement stored = task.entitlement();
    int priority = job(task).map(JobHead.Request::priority).orElse(stored.priority());
    return new Allocation(
        task.id(),
        kind(task),
        task.group(),
        new Entitlement(stored.precedence(), priority, stored.share(), stored.scheduler()),
        Slot.of(task.instanceId(), Charges.taken(seen, task), task.gpuIds()),
        task.createdAt(),
        stopMillis(task),
        task.progress().isToStop()
            ? Objects.requireNonNullElse(task.progress().times().stoppingAt(), now)
            : null);
  }

  private Allocation.Kind kind(Task task) {
    if (task.progress().wasPreempted()) {
      return Allocation.Kind.TASK;
    } else if (ReplacementReservations.isOfEnvironment(task)) {
      return Allocation.Kind.DAEMON;
    } else if (job(task).filter(JobHead.Request::gang).isPresent()) {
      return Allocation.Kind.GANG;
    }
    return ReplacementReservations.service(seen, cluster, task.group())
        .map(service -> service.isDaemon() ? Allocation.Kind.DAEMON : Allocation.Kind.SERVICE)
        .orElse(Allocation.Kind.TASK);
  }

  /** Anybody can start a task in a job's group, so its scheduler decides. */
  private Optional<JobHead.Request> job(Task task) {
    String group = task.group();
    if (!group.startsWith(JOB_GROUP)
        || group.contains("/")
        || !task.entitlement().scheduler().equals(Entitlement.OF_JOB.scheduler())) {
      return Optional.empty();
    }
    return jobs.computeIfAbsent(
        group,
        _ ->
            seen.view()
                .get(Keys.on(JOBS, group.substring(JOB_GROUP.length())))
                .flatMap(row -> seen.documents().tryReadPart(row, JobHead.class))
                .map(JobHead::wish));
  }

  /** Containers that depend on each other stop one after the other. */
  private long stopMillis(Task task) {
    List<ContainerDefinition> containers = containers(task);
    LongStream seconds =
        containers.stream()
            .mapToLong(
                each -> Objects.requireNonNullElse(each.stopTimeout(), STOP_TIMEOUT_SECONDS));
    boolean areOrdered =
        containers.stream()
            .anyMatch(each -> each.dependsOn() != null && !each.dependsOn().isEmpty());
    return Duration.ofSeconds(
            areOrdered ? seconds.sum() : seconds.max().orElse(STOP_TIMEOUT_SECONDS))
        .toMillis();
  }

  private List<ContainerDefinition> containers(Task task) {
    return Charges.definition(seen, task)
        .map(TaskDefinition::containerDefinitions)
        .orElse(List.of());
  }

  @Override
  public List<Allocation> gang(String group) {
    return gangs.computeIfAbsent(
        group,
        _ ->
            seen.liveTasks(cluster, group).stream()
                .filter(
                    task -> task.entitlement().scheduler().equals(Entitlement.OF_JOB.scheduler()))
                .map(this::allocation)
                .toList());
  }

  @Override
  public boolean isProtected(Allocation task) {
    return seen.protection(cluster, task.id(), now).isPresent();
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
              NoEffect.includes(task, "healthCheck")
                  || containers(task).stream()
                      .noneMatch(each -> each.isEssential() && each.healthCheck() != null);
        };
  }

  @Override
  public long spareTasks(String group) {
    return spare.computeIfAbsent(
        group,
        _ ->
            ReplacementReservations.service(seen, cluster, group)
                .map(this::spareTasks)
                .orElse(Long.MAX_VALUE));
  }

  private long spareTasks(Service service) {
    long desired =
        service.isDaemon()
            ? ServiceDemand.ofAll(service, seen::definition)
                .daemonPlaces(seen.fleet(cluster).instances())
                .size()
            : service.desiredCount();
    return seen.liveTasksFrom(cluster, service.group(), "").filter(this::isHealthy).count()
        - service.deploymentConfiguration().least(desired);
  }
}
