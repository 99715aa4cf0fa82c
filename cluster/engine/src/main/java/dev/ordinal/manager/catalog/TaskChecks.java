package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a new task its {@link ServerChecks}. */
@Internal
public final class TaskChecks {
  /** So many tasks of a service show which protocol it speaks. */
  private static final int PEERS_MAX = 20;

  private TaskChecks() {}

  /** A task that nobody would check gets none, or it would never count as healthy. */
  public static Task addTo(Task task, TaskDefinition definition, Catalog seen) {
    boolean hasPorts =
        definition.containerDefinitions().stream().anyMatch(each -> !each.portMappings().isEmpty());
    if (!hasPorts
        || seen.instance(task.clusterName(), task.instanceId())
            .filter(host -> host.has(Capabilities.SERVER_CHECKS))
            .isEmpty()) {
      return task;
    }
    Optional<ManagedService> service = serviceOf(task, seen);
    List<Service.LoadBalancer> balancers =
        service.map(each -> each.revisionOf(task).template().loadBalancers()).orElse(List.of());
    List<Task> peers =
        balancers.isEmpty()
            ? List.of()
            : seen.liveTasksFrom(task.clusterName(), task.group(), "").limit(PEERS_MAX).toList();
    List<Attribute> checks =
        ServerChecks.choose(
            definition,
            balancers,
            service
                .filter(each -> each.settings().breaker().enable() && each.latest().isInProgress())
                .isPresent(),
            peers);
    if (checks.isEmpty() || !Versions.allow(seen, ClusterLevel.V0_10)) {
      return task;
    }
    List<Attribute> all =
        Stream.concat(task.setup().attributes().stream(), checks.stream()).toList();
    return task.with(task.createdAt(), task.progress(), task.setup().withAttributes(all));
  }

  /** RunTask accepts any group, also that of a service, or one that no service can have. */
  private static Optional<ManagedService> serviceOf(Task task, Catalog seen) {
    return Optional.of(task.group())
        .filter(group -> group.startsWith(Service.GROUP) && !group.contains("/"))
        .map(group -> group.substring(Service.GROUP.length()))
        .flatMap(name -> ServiceRecords.find(seen, task.clusterName(), name))
        .filter(each -> each.details().deployment(String.valueOf(task.startedBy())).isPresent());
  }
}
