package dev.ordinal.workload;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the rows of Blox's environments, as far as they concern other schedulers. */
public final class EnvironmentWorkloads {
  /** The group of an environment's tasks begins with this text. */
  public static final String GROUP = "daemon:";

  /** The name of the shelf that holds the environments. */
  public static final String SHELF = "environments";

  private static final Shelf<Head> HEADS = new Shelf<>(SHELF, Head.class);

  private final Catalog seen;
  private final String cluster;

  record Head(String name, String cluster, List<Deployed> deployments) {
    Head {
      Objects.requireNonNull(cluster, "cluster");
      deployments = List.copyOf(deployments);
    }
  }

  record Deployed(String taskDefinition) {}

  EnvironmentWorkloads(Catalog seen, String cluster) {
    this.seen = seen;
    this.cluster = cluster;
  }

  static boolean owns(Task task) {
    return task.group().startsWith(GROUP)
        && !task.group().contains("/")
        && task.entitlement().scheduler().equals(Entitlement.OF_DAEMON.scheduler());
  }

  /** An environment replaces its tasks as long as it exists. */
  boolean replaces(Task task) {
    return HEADS.version(seen, task.group().substring(GROUP.length())) > 0;
  }

  Stream<Daemon> daemons() {
    return seen.view()
        .scan(HEADS.range())
        .flatMap(row -> seen.documents().tryReadPart(row, Head.class).stream())
        .filter(each ->
            !each.deployments.isEmpty()
                && Realm.name(Realm.Kind.CLUSTER, each.cluster).equals(cluster))
        .flatMap(each ->
            Daemon.read(
                seen,
                each.deployments.getFirst().taskDefinition(),
                definition ->
                    new Daemon(
                        Entitlement.OF_DAEMON,
                        Needs.of(definition),
                        PlacementRules.of(GROUP + each.name, definition))));
  }
}
