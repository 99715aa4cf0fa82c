package dev.ordinal.manager.directory;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.NameScope;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the pools and the instances of a cluster agree with its features. Every manager does that,
 * and each step is safe to repeat.
 */
public record FeatureUpkeep(ClusterStore store, String cluster) {
  private static final int INSTANCES_A_COMMIT = 50;

  /** Takes all steps. One that a rival overtakes is left to the run that its change causes. */
  public void run() {
    Catalog seen = store.latest();
    ClusterFeatures features = FeatureRows.of(seen, cluster);
    ClusterNetwork network = features.network();
    List<String> members =
        new DirectoryEntries(seen, cluster).members().stream().map(InstanceState::id).toList();
    if (network != null && isAbandoned(seen, network)) {
      boolean _ =
          store.changeIf(
              now -> FeatureRows.of(now, cluster).equals(features),
              draft -> {
                draft.put(FeatureRows.CLUSTERS, cluster, features.with(null));
                PoolRow.deleteAll(draft, cluster);
              });
    } else if (network != null) {
      boolean _ = PoolRow.subnets(cluster, network).assign(store, seen, members);
      assignNames(seen);
    }
    mark(
        seen,
        network != null
            && members.stream()
                .anyMatch(id -> FeatureRows.report(seen, cluster, id).hasJoined(network)));
  }

  /** Whether the network is off, and the last task that may use it has ended. */
  private boolean isAbandoned(Catalog seen, ClusterNetwork network) {
    Moment closed = network.closedAt();
    return closed != null
        && seen.instanceStates(cluster).stream()
            .filter(each -> FeatureRows.report(seen, cluster, each.id()).hasJoined(network))
            .flatMap(each -> seen.tasksOn(cluster, each.id()).stream())
            .map(Versioned::value)
            .noneMatch(task ->
                task.createdAt().millis() <= closed.millis()
                    || network.addressOf(task).isPresent());
  }

  private void assignNames(Catalog seen) {
    List<ServiceConnect> connects =
        seen.services(cluster)
            .filter(each -> each.status() != Service.Status.INACTIVE)
            .flatMap(each -> FeatureRows.connects(seen, each))
            .toList();
    boolean _ =
        PoolRow.aliases(cluster)
            .assign(store, seen, connects.stream().flatMap(ServiceConnect::aliasIds).toList());
    PoolRow resolvers = PoolRow.resolvers(cluster);
    // TaskResolvers adds and frees those of teams.
    Stream<String> ofTeams =
        resolvers.read(seen).held().keySet().stream().filter(id -> NameScope.of(id).hasTeam());
    boolean _ =
        resolvers.assign(
            store,
            seen,
            Stream.concat(connects.stream().map(ServiceConnect::namespace), ofTeams).toList());
  }

  private void mark(Catalog seen, boolean hasMembers) {
    List<String> outdated =
        seen.instanceStates(cluster).stream()
            .map(InstanceState::id)
            .filter(id -> remarked(seen, id, hasMembers).isPresent())
            .toList();
    for (List<String> some : Lists.partition(outdated, INSTANCES_A_COMMIT)) {
      store.update(draft ->
          some.forEach(id ->
              remarked(draft, id, hasMembers).ifPresent(next -> draft.put(cluster, id, next))));
    }
  }

  /** Returns the instance with other {@link Provided} attributes; empty: it has the right ones. */
  private Optional<ContainerInstance> remarked(Catalog seen, String id, boolean hasMembers) {
    Optional<ContainerInstance> present = seen.registered(cluster, id);
    return present
        .map(each ->
            Provided.marked(
                each,
                FeatureRows.of(seen, cluster),
                new MountRows(seen, cluster).report(id),
                hasMembers))
        .filter(next -> !present.equals(Optional.of(next)));
  }
}
