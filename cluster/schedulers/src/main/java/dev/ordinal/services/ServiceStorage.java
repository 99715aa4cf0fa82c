package dev.ordinal.services;

import com.google.common.collect.Maps;
import dev.ordinal.manager.attempt.StuckTasks;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.DeadMount;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.services.plan.DataWaits;
import dev.ordinal.services.plan.HomeReview;
import dev.ordinal.services.plan.Homes;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.workload.Workloads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the volumes of a service mean for one pass: where its data is, and which mounts are dead.
 */
final class ServiceStorage {
  /** In one transaction, and from the archive. */
  private static final int HOMES_MAX = 100;

  private final Catalog seen;
  private final Service service;
  private final List<VolumeHome> known;
  private final List<Task> tasks = new ArrayList<>();

  /** The mounts of the tasks that a new task would do better than, by the ID of the task. */
  private final Map<String, DeadMount> leaving = new HashMap<>();

  /** Describes the other tasks that have lost a mount. */
  private final List<String> stranded = new ArrayList<>();

  /**
   * @param own the tasks of the service, including stopped ones
   */
  ServiceStorage(Catalog seen, Service service, List<Task> own) {
    this.seen = seen;
    this.service = service;
    this.known = VolumeHomes.of(seen, service.clusterName(), service.serviceName());
    MountRows mounts = new MountRows(seen, service.clusterName());
    for (Task task : own) {
      mounts.lostBy(task).ifPresent(dead -> sort(task, dead, mounts));
      if (leaving.containsKey(task.id())) {
        tasks.add(task.with(task.progress().with(HealthStatus.UNHEALTHY)));
      } else if (!StuckTasks.includes(task)) {
        tasks.add(task);
      }
    }
  }

  private void sort(Task task, DeadMount dead, MountRows mounts) {
    boolean isBound = service.isDaemon() || homes().bind(service);
    Workloads workloads = new Workloads(seen, service.clusterName());
    if (mounts.isReplaceable(
        dead, id -> isBound ? id.equals(task.instanceId()) : workloads.couldRestartOn(task, id))) {
      leaving.put(task.id(), dead);
    } else {
      stranded.add(dead.describe(task));
    }
  }

  /**
   * Returns the tasks as planners must see them. One that should leave a dead mount is unhealthy.
   * One that cannot be killed is left out, or it would hold up its replacement for good.
   */
  List<Task> tasks() {
    return tasks;
  }

  /** Whether a change of any instance may let a task leave its dead mount. */
  boolean awaitsMount() {
    return !stranded.isEmpty();
  }

  /** Gives a task that leaves a dead mount a reason that does not count against its deployment. */
  TargetPlan.Stop explained(TargetPlan.Stop stop) {
    DeadMount dead = leaving.get(stop.task().id());
    return dead == null ? stop : new TargetPlan.Stop(stop.task(), dead.stopReason());
  }

  Homes homes() {
    return new Homes(
        known,
        definition -> VolumeHomes.volumes(seen, service, definition),
        volumes -> VolumeHomes.sharing(seen, service.clusterName(), volumes));
  }

  /** Why the service waits for its storage. */
  Optional<WaitReason> waitReason(List<Task> served, Situation situation) {
    return stranded.stream()
        .findFirst()
        .map(StorageWait.MOUNT::because)
        .or(() -> new DataWaits(service, situation).reason(served, id -> machine(id).isPresent()));
  }

  /** Stores the homes that these tasks show. Returns whether they were outdated. */
  boolean updateHomes(List<Task> served, Situation situation, ServiceEvents events) {
    boolean hasVolumes =
        service.deployments().stream()
            .anyMatch(each -> !VolumeHomes.volumes(seen, service, each.taskDefinition()).isEmpty());
    if (!hasVolumes && (known.isEmpty() || VolumeHomes.areHeld(seen, service))) {
      return false;
    }
    List<VolumeHome> next =
        hasVolumes
            ? new HomeReview(
                    service, situation, task -> VolumeHomes.usedBy(seen, task), this::machine)
                .of(withArchived(served))
            : List.of();
    Map<String, VolumeHome> before = Maps.uniqueIndex(known, VolumeHome::instance);
    Set<String> kept = next.stream().map(VolumeHome::instance).collect(Collectors.toSet());
    List<VolumeHome> gone =
        known.stream().filter(home -> !kept.contains(home.instance())).limit(HOMES_MAX).toList();
    List<VolumeHome> changed =
        next.stream()
            .filter(home -> !home.equals(before.get(home.instance())))
            .limit(HOMES_MAX)
            .toList();
    if (gone.isEmpty() && changed.isEmpty()) {
      return false;
    }
    events.decide(
        changed.stream()
            .filter(home -> hasNewVolume(home, before.get(home.instance())))
            .map(ServiceStorage::announcement)
            .toList(),
        now -> VolumeHomes.of(now, service.clusterName(), service.serviceName()).equals(known),
        draft -> {
          gone.forEach(home -> VolumeHomes.delete(draft, home));
          changed.forEach(home -> VolumeHomes.put(draft, home));
        });
    return true;
  }

  /** A service may have had no tasks ever since its volumes began to hold it. */
  private List<Task> withArchived(List<Task> served) {
    boolean isResuming =
        served.stream().allMatch(task -> task.progress().isToStop())
            && known.stream().mapToInt(home -> home.tasks() + home.idle()).sum()
                < service.desiredCount();
    return isResuming
        ? Stream.concat(
                served.stream(),
                Archive.newest(seen, service.clusterName(), service.group(), 0).limit(HOMES_MAX))
            .toList()
        : served;
  }

  /** The volumes of a deleted service may have been deleted with it. */
  private boolean hasNewVolume(VolumeHome home, @Nullable VolumeHome before) {
    return before == null
        || (before.predates(service) && !home.predates(service))
        || !before.volumes().containsAll(home.volumes());
  }

  private static Notice announcement(VolumeHome home) {
    return Notice.plain(
        "keeps %s on (container-instance %s) from now on. No data was copied there."
            .formatted(home.data(), home.instance()));
  }

  private Optional<String> machine(String instance) {
    return seen.registered(service.clusterName(), instance)
        .map(found ->
            found.attributes().stream()
                .filter(each -> each.name().equals(Capabilities.HOSTNAME))
                .flatMap(each -> Stream.ofNullable(each.value()))
                .findFirst()
                .orElse(""));
  }
}
