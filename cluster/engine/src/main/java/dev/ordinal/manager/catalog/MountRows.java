package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.DeadMount;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.Provided;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the machines of a cluster report about mounts. */
@Internal
public record MountRows(Catalog seen, String cluster) {
  /** Returns the report of an instance, judged by what the other machines have mounted. */
  public MachineReport report(String instance) {
    MachineReport own = FeatureRows.report(seen, cluster, instance);
    // An older manager would undo the attributes that follow from this.
    if (own.details().plainFolders().isEmpty() || !Versions.allow(seen, ClusterLevel.V0_10)) {
      return own;
    }
    return own.beside(
        FeatureRows.REPORTS
            .in(cluster)
            .names(seen, "")
            .flatMap(id -> FeatureRows.report(seen, cluster, id).details().mountPoints().stream())
            .collect(Collectors.toSet()));
  }

  /** Returns the mount that a task has lost, unless the task is stopping or out of reach. */
  public Optional<DeadMount> lostBy(Task task) {
    return task.progress().isToStop() || !task.isPlaced()
        ? Optional.empty()
        : Optional.ofNullable(deadOn(task.instanceId()).get(task.id()))
            .filter(_ -> seen.isConnected(cluster, task.instanceId()));
  }

  private SortedMap<String, DeadMount> deadOn(String instance) {
    return seen.on(FeatureRows.REPORTS.in(cluster), instance)
        .orElse(MachineReport.NONE)
        .details()
        .deadMounts();
  }

  /** Returns the tasks of an instance that have lost a mount. */
  public Stream<Task> victimsOn(String instance) {
    return seen.tasks(cluster, deadOn(instance).keySet().stream())
        .filter(task -> task.instanceId().equals(instance) && lostBy(task).isPresent());
  }

  /**
   * Returns whether a new task would get a working mount in place of this one.
   *
   * @param allowed selects the instances that the new task may use, by ID
   */
  public boolean isReplaceable(DeadMount dead, Predicate<String> allowed) {
    String id = dead.fileSystem();
    return id == null
        ? dead.remounted()
        : seen.instanceStatesFrom(cluster, "")
            .filter(each -> each.agentConnected() && allowed.test(each.id()))
            .filter(each -> !dead.why().equals(DeadMount.SILENT) || !isRecovering(each.id(), id))
            .map(InstanceState::instance)
            .filter(each -> each.status() == ContainerInstance.Status.ACTIVE)
            .anyMatch(each -> Provided.by(each, Provided.fileSystem(id)));
  }

  /** If a file server has just returned for one machine, it is about to for the others. */
  private boolean isRecovering(String instance, String fileSystem) {
    FileSource source = FeatureRows.of(seen, cluster).fileSystems().get(fileSystem);
    return source != null
        && FeatureRows.report(seen, cluster, instance)
            .details()
            .recovering()
            .contains(source.fingerprint());
  }
}
