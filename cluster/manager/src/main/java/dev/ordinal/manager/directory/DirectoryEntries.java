package dev.ordinal.manager.directory;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.CommonNames;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.UnreadableRowException;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.NameScope;
import dev.ordinal.manager.network.Pool;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Derives the entries of a cluster's directory from one state of the store. */
record DirectoryEntries(Catalog seen, String cluster) {
  /** Returns the settings, the machines, and the addresses of resolvers and aliases. */
  List<Listed> ofCluster() {
    ClusterFeatures features = FeatureRows.of(seen, cluster);
    List<Listed> all = new ArrayList<>(List.of(new Listed.Settings(cluster, features)));
    ClusterNetwork network = features.network();
    if (network == null) {
      return all;
    }
    Pool subnets = PoolRow.subnets(cluster, network).read(seen);
    for (InstanceState state : members()) {
      all.add(
          new Listed.Member(
              state.id(),
              state.instance().address().filter(Cidr::isAddress).orElse(null),
              subnets.numberOf(state.id()).map(network::subnet).orElse(null),
              FeatureRows.report(seen, cluster, state.id()).hasJoined(network)));
    }
    Map<String, String> hosts = new HashMap<>();
    CloudMapRows.namespaces(seen)
        .forEach(each ->
            each.creator()
                .ifPresent(team -> hosts.put(each.name().toLowerCase(Locale.ROOT), team)));
    PoolRow.resolvers(cluster)
        .read(seen)
        .held()
        .forEach((name, number) ->
            all.add(
                new Listed.Resolver(
                    name,
                    network.range().address(number),
                    hosts.get(NameScope.of(name).namespace()))));
    PoolRow.aliases(cluster)
        .read(seen)
        .held()
        .forEach((id, number) -> all.add(new Listed.Alias(id, network.range().address(number))));
    return all;
  }

  /** Returns the instances that should have a subnet. */
  List<InstanceState> members() {
    return seen.instanceStates(cluster).stream()
        .filter(
            each -> each.instance().isRegistered() && each.instance().has(Capabilities.DIRECTORY))
        .toList();
  }

  /** Returns the names and the running tasks of a service. An unreadable one has none. */
  List<Listed> ofService(String name) {
    Optional<ClusterNetwork> network = FeatureRows.network(seen, cluster);
    try {
      return network
          .flatMap(_ -> ServiceRecords.find(seen, cluster, name))
          .filter(managed -> managed.service().isActive())
          .map(managed -> of(managed, network.orElseThrow()))
          .orElse(List.of());
    } catch (UnreadableRowException logged) {
      return List.of();
    }
  }

  private List<Listed> of(ManagedService managed, ClusterNetwork network) {
    Service service = managed.service();
    List<Listed> all = new ArrayList<>(List.of(names(managed)));
    Map<String, Target> targets = new HashMap<>();
    seen.targets(service).forEach(target -> targets.put(target.task(), target));
    // Without a successor, a draining task serves until it stops. The service would be down
    // otherwise.
    boolean needsDraining =
        (service.isDaemon() || service.desiredCount() > 0)
            && targets.values().stream().noneMatch(Target::isRegistered);
    Set<String> lost = ServiceRecords.lostInstances(seen, service);
    for (Task task : seen.liveTasks(cluster, service.group())) {
      Target target = targets.get(task.id());
      ServiceRevision revision = managed.revisionOf(task);
      DeploymentFeatures features = FeatureRows.of(seen, service, task.startedBy());
      boolean isListed =
          target != null
              || (task.isRunning()
                  && !lost.contains(task.instanceId())
                  && (revision.template().hasTargets() || features.hasAliases()));
      if (isListed && !task.progress().isToStop()) {
        TaskPorts ports =
            new TaskPorts(
                task,
                seen.definition(task.taskDefinitionArn())
                    .map(TaskDefinition::containerDefinitions)
                    .orElse(List.of()),
                network.addressOf(task));
        ports
            .ownTarget(revision.template())
            .or(() -> Optional.ofNullable(target))
            .or(() -> atInstance(task))
            .ifPresent(reached ->
                all.add(
                    new Listed.Endpoint(
                        service.serviceName(),
                        task.instanceId(),
                        reached,
                        target != null && (target.isRegistered() || needsDraining),
                        lacksAddress(task, network) ? List.of() : discovery(revision, task),
                        ports.routes(features.connect()))));
      }
    }
    return all;
  }

  /** Callers of such an awsvpc task would reach whatever has its port on the machine. */
  private boolean lacksAddress(Task task, ClusterNetwork network) {
    return network.addressOf(task).isEmpty()
        && seen.definition(task.taskDefinitionArn()).filter(TaskDefinition::isAwsvpc).isPresent();
  }

  private Optional<Target> atInstance(Task task) {
    return seen.instance(cluster, task.instanceId())
        .flatMap(ContainerInstance::address)
        .map(address -> new Target(task.id(), address, 0, null));
  }

  private Listed names(ManagedService managed) {
    return new Listed.Names(
        managed.service().serviceName(),
        CloudMapRows.dnsNames(CloudMapRows.registries(seen, managed.revision())),
        CommonNames.claim(seen, managed));
  }

  private List<String> discovery(ServiceRevision revision, Task task) {
    return CloudMapRows.dnsNames(
        CloudMapRows.registries(seen, revision)
            .filter(each -> !each.deregistered().contains(task.id())));
  }
}
