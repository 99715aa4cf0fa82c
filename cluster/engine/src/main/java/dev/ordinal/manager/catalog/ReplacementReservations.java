package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.preemption.Reservation;
import dev.ordinal.manager.preemption.Slot;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reserves room for services and daemons, in the transaction that would otherwise offer it to all
 * schedulers. Their scheduler uses the reservation or deletes it.
 *
 * @param seen does not record its reads, because an outdated answer costs only a needless
 *     reservation
 */
@Internal
public record ReplacementReservations(Catalog seen, Draft draft) {
  private static final String ENVIRONMENT_GROUP = "daemon:";
  private static final Shelf<EnvironmentHead> ENVIRONMENTS =
      new Shelf<>("environments", EnvironmentHead.class);

  /** What is needed of the row of a Blox environment. */
  record EnvironmentHead(String name, String cluster, List<Deployed> deployments) {
    EnvironmentHead {
      Objects.requireNonNull(cluster, "cluster");
      deployments = List.copyOf(deployments);
    }

    record Deployed(String taskDefinition) {}
  }

  private record Daemon(Entitlement entitlement, Need need, Rules rules) {}

  /** The active service that has this group. */
  static Optional<Service> service(Catalog seen, String cluster, String group) {
    return group.startsWith(RecentFailures.SERVICE_GROUP) && !group.contains("/")
        ? seen.service(cluster, group.substring(RecentFailures.SERVICE_GROUP.length()))
            .filter(Service::isActive)
        : Optional.empty();
  }

  static boolean isOfEnvironment(Task task) {
    return task.group().startsWith(ENVIRONMENT_GROUP)
        && !task.group().contains("/")
        && task.entitlement().scheduler().equals(Entitlement.OF_DAEMON.scheduler());
  }

  /** Keeps the room of a task that ends with this update, if another will replace it. */
  void afterUpdate(Task before, Task.Progress after) {
    String cluster = before.clusterName();
    if (after.isStopped()
        && !before.progress().isStopped()
        && !after.wasPreempted()
        && isReplaced(before)
        && seen.instance(cluster, before.instanceId())
            .filter(each -> each.status() == ContainerInstance.Status.ACTIVE)
            .isPresent()
        && Sharing.isSupported(seen)) {
      Slot slot = Slot.of(before.instanceId(), Charges.taken(seen, before), before.gpuIds());
      keep(cluster, before.id(), before.group(), before.entitlement(), slot);
    }
  }

  private boolean isReplaced(Task task) {
    if (isOfEnvironment(task)) {
      return ENVIRONMENTS.version(seen, task.group().substring(ENVIRONMENT_GROUP.length())) > 0;
    }
    return service(seen, task.clusterName(), task.group())
        .filter(service -> service.isDaemon() || service.desiredCount() > 0)
        .filter(service -> !service.isOfNewest(task) || !task.progress().wasStoppedByScheduler())
        .isPresent();
  }

  /** Keeps room on a new instance for each daemon that fits there, the highest precedence first. */
  public void onNewInstance(String cluster, String id, ContainerInstance machine) {
    if (!Sharing.isSupported(seen)) {
      return;
    }
    Free all =
        new Free(
            machine.registered(Resource.CPU),
            machine.registered(Resource.MEMORY),
            new TreeSet<>(),
            machine.gpuIds().stream().map(gpu -> new Gpu(gpu, Gpu.WHOLE)).toList());
    Instance left = new InstanceState(cluster, id, machine, 0, true, all, List.of()).forPlacement();
    List<Daemon> daemons =
        Stream.concat(daemonServices(cluster), environments(cluster))
            .sorted(Comparator.comparing(Daemon::entitlement, Entitlement.BY_RANK.reversed()))
            .toList();
    for (Daemon daemon : daemons) {
      if (Planner.obstacle(left, daemon.need, daemon.rules) == null) {
        String group = daemon.rules.group();
        keep(
            cluster,
            id,
            group,
            daemon.entitlement,
            Slot.of(id, daemon.need, left.free().gpusFor(daemon.need.gpu())));
        left = left.with(daemon.need, group);
      }
    }
  }

  private Stream<Daemon> daemonServices(String cluster) {
    return seen.services(cluster)
        .filter(service -> service.isActive() && service.isDaemon())
        .flatMap(service ->
            daemon(
                service.taskDefinition(),
                definition ->
                    new Daemon(
                        ServiceRecords.entitlement(seen, service),
                        Needs.of(definition),
                        ServiceDemand.of(service, definition).rules())));
  }

  private Stream<Daemon> environments(String cluster) {
    return seen.view()
        .scan(Keys.all(ENVIRONMENTS))
        .flatMap(row -> seen.documents().tryReadPart(row, EnvironmentHead.class).stream())
        .filter(each ->
            !each.deployments.isEmpty()
                && Realm.name(Realm.Kind.CLUSTER, each.cluster).equals(cluster))
        .flatMap(each ->
            daemon(
                each.deployments.getFirst().taskDefinition(),
                definition ->
                    new Daemon(
                        Entitlement.OF_DAEMON,
                        Needs.of(definition),
                        PlacementRules.of(ENVIRONMENT_GROUP + each.name, definition))));
  }

  /** A daemon with a malformed row must not keep instances from registering. */
  private Stream<Daemon> daemon(String definition, Function<TaskDefinition, Daemon> read) {
    return seen
        .documents()
        .unreadable()
        .tolerating(() -> String.valueOf(definition), () -> seen.definition(definition).map(read))
        .stream();
  }

  private void keep(String cluster, String cause, String group, Entitlement who, Slot slot) {
    if (!Sharing.policy(seen, cluster).isPaused(who.scheduler())) {
      ReservationRows.put(
          draft,
          cluster,
          Reservation.replacing(
              ReservationRows.hash(group + "/" + cause), group, who, slot, seen.documents().now()));
    }
  }
}
