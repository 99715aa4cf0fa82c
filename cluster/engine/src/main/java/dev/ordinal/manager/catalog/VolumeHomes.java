package dev.ordinal.manager.catalog;

import com.google.common.collect.Sets;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.LocalVolumes;
import dev.ordinal.manager.placement.VolumeHome;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads and writes on which instances services have the data of their local volumes. */
@Internal
public final class VolumeHomes {
  /** By cluster, service and instance. */
  private static final Shelf<VolumeHome> SHELF = new Shelf<>("volume-homes", VolumeHome.class);

  /** So many homes outlast their services, for those that are created again. */
  private static final int ORPHANS_MAX = 1_000;

  private VolumeHomes() {}

  /** Returns the homes of all services of a cluster, without the released ones. */
  public static List<VolumeHome> all(Catalog seen, String cluster) {
    return seen.all(SHELF.in(cluster)).stream().filter(each -> !each.isReleased()).toList();
  }

  /** Returns the IDs of the instances that have data of a service, registered or not. */
  public static Set<String> instances(Catalog seen, String cluster) {
    return all(seen, cluster).stream().map(VolumeHome::instance).collect(Collectors.toSet());
  }

  /** Returns the homes of a service by instance, with the released ones. */
  public static List<VolumeHome> of(Catalog seen, String cluster, String service) {
    return seen.all(SHELF.in(cluster, service));
  }

  /** Returns the homes to which the service's newest deployment is bound. */
  public static List<VolumeHome> binding(Catalog seen, Service service) {
    SortedSet<String> volumes = volumes(seen, service, service.taskDefinition());
    return volumes.isEmpty()
        ? List.of()
        : of(seen, service.clusterName(), service.serviceName()).stream()
            .filter(each -> each.hasAny(volumes))
            .toList();
  }

  /** Returns the volumes in which the service is known to have data on an instance. */
  public static List<String> expectedOn(Catalog seen, Service service, String instance) {
    return seen.on(SHELF.in(service.clusterName(), service.serviceName()), instance)
        .filter(home -> !home.predates(service) && areHeld(seen, service))
        .map(home -> List.copyOf(home.volumes()))
        .orElse(List.of());
  }

  public static boolean areHeld(Catalog seen, Service service) {
    return LocalVolumes.hold(service, ServiceRecords.tags(seen, service));
  }

  /** Returns the volumes that hold the service's tasks of the definition with this ARN. */
  public static SortedSet<String> volumes(Catalog seen, Service service, String definition) {
    return seen.definition(definition)
        .filter(found -> !found.volumes().isEmpty() && areHeld(seen, service))
        .map(found ->
            LocalVolumes.of(
                found,
                _ -> true,
                onMachine(seen, service.clusterName(), ServiceRecords.tags(seen, service))))
        .orElseGet(TreeSet::new);
  }

  /** Returns the local volumes that a task has mounted so far. Plain processes have none. */
  public static SortedSet<String> usedBy(Catalog seen, Task task) {
    Set<String> ran =
        task.progress().containers().stream()
            .filter(each ->
                each.lastStatus() == TaskStatus.RUNNING
                    || each.exitCode() != null
                    || each.runtime().runtimeId() != null)
            .map(Container::name)
            .collect(Collectors.toSet());
    String cluster = task.clusterName();
    return seen.definition(task.taskDefinitionArn())
        .filter(found -> !found.volumes().isEmpty() && !ran.isEmpty())
        .filter(_ ->
            seen.registered(cluster, task.instanceId())
                .filter(Capabilities::runsContainers)
                .isPresent())
        .map(found ->
            LocalVolumes.of(
                found, ran::contains, onMachine(seen, cluster, seen.tags(ResourceName.of(task)))))
        .orElseGet(TreeSet::new);
  }

  private static UnaryOperator<String> onMachine(Catalog seen, String cluster, List<Tag> tags) {
    return name ->
        Confinement.in(tags)
            .map(each -> VolumeRows.of(seen, cluster, name).nameFor(each.team()))
            .orElse(name);
  }

  /**
   * Returns the homes of any service that have one of these Docker volumes. A path says too little:
   * unrelated programs use the same ones.
   */
  public static List<VolumeHome> sharing(Catalog seen, String cluster, Set<String> volumes) {
    Set<String> names = Sets.filter(volumes, each -> !LocalVolumes.isPath(each));
    return names.isEmpty()
        ? List.of()
        : all(seen, cluster).stream().filter(each -> each.hasAny(names)).toList();
  }

  public static void put(Draft draft, VolumeHome home) {
    draft.put(SHELF.in(home.cluster(), home.service()), home.instance(), home);
  }

  public static void delete(Draft draft, VolumeHome home) {
    draft.delete(SHELF.in(home.cluster(), home.service()), home.instance());
  }

  /**
   * Gives up the data of a service on an instance, or throws {@link EcsException}.
   *
   * @param instance its ID or the beginning of that; empty if the service has only one home
   */
  public static VolumeHome release(Draft draft, String cluster, String service, String instance) {
    List<VolumeHome> homes =
        of(draft, cluster, service).stream().filter(each -> !each.isReleased()).toList();
    List<VolumeHome> meant =
        homes.stream().filter(each -> each.instance().startsWith(instance)).toList();
    if (homes.isEmpty()) {
      throw EcsException.client(
          "No volume holds a service %s. 'ordinal cluster volume' lists those that do.", service);
    } else if (meant.size() != 1) {
      throw EcsException.client(
          "The service %s has data on %s. Choose one with --instance.",
          service, Phrases.some(homes.stream().map(VolumeHome::place).toList()));
    }
    VolumeHome home = meant.getFirst();
    if (isInUse(draft, home)) {
      throw EcsException.client(
          "The service %s runs on %s. Drain that instance first, or scale the service to 0.",
          service, home.place());
    }
    put(draft, home.released(draft.documents().now()));
    return home;
  }

  private static boolean isInUse(Catalog seen, VolumeHome home) {
    String cluster = home.cluster();
    Service service = seen.service(cluster, home.service()).orElse(null);
    return service != null
        && seen.isConnected(cluster, home.instance())
        && seen.registered(cluster, home.instance())
            .filter(each -> each.status() == ContainerInstance.Status.ACTIVE)
            .filter(each -> each.impairment() == null)
            .isPresent()
        && seen.tasksOn(cluster, home.instance()).stream()
            .map(Versioned::value)
            .filter(task -> task.isRunning() && !task.progress().isToStop())
            .anyMatch(task -> task.group().equals(service.group()) && service.isOfNewest(task));
  }

  /** Deletes the homes of deleted services whose instances are gone, and the oldest of too many. */
  static void sweep(ClusterStore store) {
    Catalog seen = store.latest();
    List<VolumeHome> orphans =
        seen.all(SHELF).stream()
            .filter(each -> isOrphan(seen, each))
            .sorted(Comparator.comparingLong(each -> -each.since().millis()))
            .toList();
    int kept = 0;
    for (VolumeHome home : orphans) {
      if (kept < ORPHANS_MAX
          && !home.isReleased()
          && seen.registered(home.cluster(), home.instance()).isPresent()) {
        kept++;
      } else {
        boolean _ = store.changeIf(now -> isOrphan(now, home), draft -> delete(draft, home));
      }
    }
  }

  /** A service whose row is unreadable keeps its homes, as the row may be corrected. */
  private static boolean isOrphan(Catalog seen, VolumeHome home) {
    return seen.view().get(Keys.SERVICES.key(home.cluster(), home.service())).isEmpty();
  }
}
