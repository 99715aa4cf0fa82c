package dev.ordinal.manager.directory;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives numbers of an instance's pools to its tasks. A task keeps its number until it has stopped.
 */
record TaskLeases(ClusterStore store) {
  private static final int ATTEMPTS_MAX = 10;

  /**
   * Returns the network, if the task's machine is in it. A new task waits until its agent has tried
   * to join.
   */
  Optional<ClusterNetwork> network(Task task) throws Withheld {
    Catalog seen = store.latest();
    String cluster = task.clusterName();
    ClusterNetwork network = FeatureRows.of(seen, cluster).network();
    if (network == null || (!network.isOpen() && network.addressOf(task).isEmpty())) {
      return Optional.empty();
    }
    MachineReport report = FeatureRows.report(seen, cluster, task.instanceId());
    boolean isTrying =
        report.problem() == null
            && seen.registered(cluster, task.instanceId())
                .filter(each -> each.has(Capabilities.DIRECTORY))
                .isPresent();
    if (isTrying && !report.hasJoined(network) && !task.isRunning()) {
      throw Withheld.forNow();
    }
    return Optional.of(network).filter(report::hasJoined);
  }

  /** Returns the task's address; empty: it has started without one. */
  Optional<String> address(Task task, ClusterNetwork network) throws Withheld {
    if (task.isRunning()) {
      return network.addressOf(task);
    }
    int subnet =
        PoolRow.subnets(task.clusterName(), network)
            .read(store.latest())
            .numberOf(task.instanceId())
            .orElseThrow(Withheld::forNow);
    return Optional.of(
        network
            .subnet(subnet)
            .address(
                lease(
                    task, PoolRow.addresses(task.clusterName(), task.instanceId()), "addresses")));
  }

  /** Returns the task's number in the pool of {@code things}, and stores it if it is new. */
  int lease(Task task, PoolRow row, String things) throws Withheld {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Catalog seen = store.latest();
      Pool pool = row.read(seen);
      if (pool.held().containsKey(task.id())) {
        break;
      }
      List<String> holders =
          seen.tasks(task.clusterName(), pool.held().keySet().stream())
              .filter(each -> !each.progress().isStopped())
              .map(Task::id)
              .collect(Collectors.toCollection(ArrayList::new));
      if (holders.size() == row.terms().size()) {
        throw Withheld.because(
            "all %d %s of the instance are in use; add an instance"
                .formatted(holders.size(), things));
      }
      holders.add(task.id());
      if (row.assign(store, seen, holders)) {
        break;
      }
    }
    return row.read(store.latest()).numberOf(task.id()).orElseThrow(Withheld::forNow);
  }
}
