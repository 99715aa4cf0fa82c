package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster stop-unknown}. */
@Command(
    name = "stop-unknown",
    description = "Stops the tasks that are on instances, but not in the store.")
final class StopUnknownVerb extends StoreVerb {
  @Parameters(
      paramLabel = "TASK",
      description = "IDs, as 'ordinal cluster instances' shows them. Default: all.")
  private List<String> tasks = List.of();

  @Override
  void requireMore(Rights rights, String cluster) {
    rights.require(ClusterRight.WRITE_CLUSTER, cluster);
  }

  @Override
  int run(ClusterStore clusters, String cluster) {
    List<String> stopped = stop(clusters, cluster, tasks);
    stopped.forEach(id -> out().println("told to stop: " + Printable.of(id)));
    if (stopped.isEmpty()) {
      out().println("no instance has an unknown task");
    }
    return 0;
  }

  /** Marks these unknown tasks, or all if none is named, and returns their IDs. */
  static List<String> stop(ClusterStore clusters, String name, List<String> named) {
    Catalog seen = clusters.current();
    String cluster = seen.activeCluster(name);
    List<InstanceState> instances = seen.instanceStates(cluster);
    List<String> all =
        instances.stream()
            .flatMap(each -> each.instance().unknownTasks().stream())
            .map(StopUnknownVerb::id)
            .distinct()
            .toList();
    List<String> wanted = named.isEmpty() ? all : named.stream().map(StopUnknownVerb::id).toList();
    for (String id : wanted) {
      if (!all.contains(id)) {
        throw EcsException.invalid(
            "No instance has the unknown task %s; see 'ordinal cluster instances'.", id);
      }
    }
    for (InstanceState state : instances) {
      List<String> arns =
          state.instance().unknownTasks().stream().filter(arn -> wanted.contains(id(arn))).toList();
      if (!arns.isEmpty()) {
        clusters.update(draft ->
            draft
                .registered(cluster, state.id())
                .map(present -> present.withCondition(present.condition().stopping(arns)))
                .ifPresent(next -> draft.put(cluster, state.id(), next)));
      }
    }
    return wanted;
  }

  private static String id(String task) {
    return Realm.name(Realm.Kind.TASK, task);
  }
}
