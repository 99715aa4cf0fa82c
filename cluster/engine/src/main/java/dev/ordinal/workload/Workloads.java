package dev.ordinal.workload;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ServiceProviders;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers the engine's questions about the owners of tasks, in one catalog. The answers come from
 * rows, so they hold for a program that runs none of these schedulers. For one thread.
 */
public final class Workloads {
  private final Catalog seen;
  private final String cluster;
  private final ServiceWorkloads services;
  private final EnvironmentWorkloads environments;
  private final JobWorkloads jobs;

  /** Says what happens when a task ends. */
  public enum Kind {
    /** The task ends by itself, and leaves its resources to others. */
    TASK,
    /** The task ends by itself, but is preempted only together with its whole group. */
    GANG,
    /** Its owner replaces the task on any instance. */
    SERVICE,
    /** Its owner replaces the task on the same instance. */
    DAEMON
  }

  public Workloads(Catalog seen, String cluster) {
    this.seen = seen;
    this.cluster = cluster;
    this.services = new ServiceWorkloads(seen, cluster);
    this.environments = new EnvironmentWorkloads(seen, cluster);
    this.jobs = new JobWorkloads(seen);
  }

  /** Returns whether the task's kind stays. A service or daemon may leave its tasks behind. */
  public static boolean hasFixedKind(Task task) {
    return task.group().startsWith(JobWorkloads.GROUP);
  }

  public Kind kind(Task task) {
    if (EnvironmentWorkloads.owns(task)) {
      return Kind.DAEMON;
    } else if (jobs.request(task).filter(JobWorkloads.Request::gang).isPresent()) {
      return Kind.GANG;
    }
    return services
        .owner(task.group())
        .map(service -> service.isDaemon() ? Kind.DAEMON : Kind.SERVICE)
        .orElse(Kind.TASK);
  }

  /** Returns the task's rank and share. A task of release 0.3.0 does not store its priority. */
  public Entitlement entitlement(Task task) {
    Entitlement stored = task.entitlement();
    if (task.setup().entitlement() != null) {
      return stored;
    }
    int priority = jobs.request(task).map(JobWorkloads.Request::priority).orElse(stored.priority());
    return new Entitlement(stored.precedence(), priority, stored.share(), stored.scheduler());
  }

  /** Returns the tasks of a gang that have not stopped. */
  public List<Task> gang(String group) {
    return seen.liveTasks(cluster, group).stream().filter(JobWorkloads::isOfScheduler).toList();
  }

  /** Returns how many healthy tasks a group must keep, if it has such a minimum. */
  public Optional<Long> minimumHealthy(String group) {
    return services.owner(group).map(services::minimumHealthy);
  }

  /** Returns whether the group is that of a service which a team has created. */
  public boolean isCreatedByTeam(String group) {
    return services
        .owner(group)
        .filter(service -> ServiceRecords.tags(seen, service).contains(Confinement.CREATED_BY_TEAM))
        .isPresent();
  }

  /** Returns whether the owner will start another task when this one has ended. */
  public boolean replaces(Task task) {
    return EnvironmentWorkloads.owns(task) ? environments.replaces(task) : services.replaces(task);
  }

  /**
   * Returns where a preempted task would start again. That is known for the tasks of services, and
   * of jobs that are no gangs. A task that its volumes hold cannot go elsewhere.
   */
  public Optional<Rules> rulesOfRestart(Task task, TaskDefinition definition) {
    return switch (kind(task)) {
      case TASK ->
          jobs.request(task)
              .map(job -> PlacementRules.of(task.group(), definition).with(job.topology()));
      case SERVICE ->
          services
              .owner(task.group())
              .filter(service -> service.isOfNewest(task))
              .filter(service -> VolumeHomes.binding(seen, service).isEmpty())
              .map(service ->
                  ServiceProviders.rules(
                      seen,
                      service,
                      ServiceDemand.of(service, definition),
                      task.startedBy(),
                      Optional.ofNullable(task.setup().capacityProviderName()).stream().toList()));
      case GANG, DAEMON -> Optional.empty();
    };
  }

  /** Returns whether the task's successor could run on an instance, once that has capacity. */
  public boolean couldRestartOn(Task task, String instance) {
    TaskDefinition definition = Charges.definition(seen, task).orElse(null);
    ContainerInstance machine = seen.instance(cluster, instance).orElse(null);
    if (definition == null || machine == null) {
      return false;
    }
    Rules rules =
        rulesOfRestart(task, definition)
            .orElseGet(() -> PlacementRules.of(task.group(), definition));
    return instance.equals(task.instanceId())
        || rules.queriesLookAtTasks()
        || Planner.obstacle(
                InstanceState.empty(cluster, instance, machine).forPlacement(),
                Needs.of(task, definition),
                rules)
            == null;
  }

  /** Returns the daemons of the cluster, the highest rank first. */
  public List<Daemon> daemons() {
    return Stream.concat(services.daemons(), environments.daemons())
        .sorted(Comparator.comparing(Daemon::entitlement, Entitlement.BY_RANK.reversed()))
        .toList();
  }

  /**
   * Tells the owner of a group that these tasks are preempted. A service gets an event. That write
   * also conflicts with other transactions that stop its tasks.
   */
  public static void recordPreemption(
      Draft draft, String cluster, String group, List<String> tasks, String reason) {
    ServiceWorkloads services = new ServiceWorkloads(draft, cluster);
    services
        .owner(group)
        .ifPresent(service -> draft.put(cluster, services.withPreemption(service, tasks, reason)));
  }
}
