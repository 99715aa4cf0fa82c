package dev.ordinal.manager.directory;

import com.google.common.collect.Sets;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.NameScope;
import dev.ordinal.manager.network.Pool;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Chooses the resolver of a task. A team gets one when its first task needs it. */
record TaskResolvers(ClusterStore store, String cluster) {
  /** The rest of the pool is for the namespaces. */
  static final int OF_TEAMS_MAX = 150;

  /** Returns its number in the pool; empty: the task asks the plain resolver. */
  Optional<Integer> number(Task task, ContainerInstance instance) throws Withheld {
    Catalog seen = store.latest();
    Pool pool = PoolRow.resolvers(cluster).read(seen);
    NameScope scope = scope(seen, pool, task);
    if (scope.hasTeam() && instance.has(Capabilities.TEAM_NAMES)) {
      if (pool.held().containsKey(scope.id())) {
        return pool.numberOf(scope.id());
      } else if (!task.isRunning()) {
        return Optional.of(add(scope));
      }
    }
    Optional<Integer> number = pool.numberOf(scope.namespace());
    if (!scope.namespace().isEmpty() && number.isEmpty() && !task.isRunning()) {
      throw Withheld.forNow();
    }
    return number;
  }

  /** Work that somebody else has started in the share of a team has the team's names too. */
  private static NameScope scope(Catalog seen, Pool pool, Task task) {
    String share = task.entitlement().share();
    boolean isOfTeam =
        Confinement.in(seen.tags(ResourceName.of(task))).isPresent()
            || pool.held().keySet().stream().anyMatch(id -> NameScope.of(id).team().equals(share));
    String namespace =
        TaskProvisions.serviceOf(seen, task)
            .map(service -> FeatureRows.of(seen, service, task.startedBy()).connect())
            .map(ServiceConnect::namespace)
            .orElse("");
    return new NameScope(namespace, isOfTeam ? share : "");
  }

  private int add(NameScope scope) throws Withheld {
    Catalog seen = store.current();
    PoolRow row = PoolRow.resolvers(cluster);
    Pool pool = row.read(seen);
    SortedSet<String> holders = new TreeSet<>(pool.held().keySet());
    holders.add(scope.id());
    Set<String> ofTeams = Sets.filter(holders, id -> NameScope.of(id).hasTeam());
    if (ofTeams.size() > OF_TEAMS_MAX) {
      ofTeams.retainAll(
          TaskIndex.live(seen, cluster)
              .map(each -> scope(seen, pool, each).id())
              .collect(Collectors.toSet()));
    }
    if (ofTeams.size() > OF_TEAMS_MAX) {
      throw Withheld.because(
          "all %d resolvers of teams are in use; use fewer namespaces, or another cluster"
              .formatted(OF_TEAMS_MAX));
    }
    boolean _ = row.assign(store, seen, holders);
    return row.read(store.latest()).numberOf(scope.id()).orElseThrow(Withheld::forNow);
  }
}
