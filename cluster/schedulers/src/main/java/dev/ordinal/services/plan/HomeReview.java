package dev.ordinal.services.plan;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.VolumeHome;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Learns the homes of a service from where its tasks have run. So it also finds the data of tasks
 * that an older scheduler has placed, and a task that never started binds nothing.
 */
public final class HomeReview {
  /** Beyond this number, a home forgets the volumes of earlier deployments. */
  private static final int VOLUMES_MAX = 50;

  private final Service service;
  private final Situation situation;
  private final Function<Task, SortedSet<String>> used;
  private final Function<String, Optional<String>> machines;
  private final SortedMap<String, VolumeHome> homes = new TreeMap<>();

  /**
   * @param used returns the local volumes that a task has mounted
   * @param machines returns the name of the host of an instance, if that is registered
   */
  public HomeReview(
      Service service,
      Situation situation,
      Function<Task, SortedSet<String>> used,
      Function<String, Optional<String>> machines) {
    this.service = service;
    this.situation = situation;
    this.used = used;
    this.machines = machines;
  }

  /**
   * Returns the homes as they should be stored. Call this only once.
   *
   * @param tasks of the service, including stopped ones
   */
  public List<VolumeHome> of(List<Task> tasks) {
    situation.homes().known().stream()
        .filter(home -> isNeeded(home, tasks))
        .forEach(home -> homes.put(home.instance(), home));
    SortedMap<String, List<Task>> live =
        tasks.stream()
            .filter(task -> !task.progress().isToStop() && isEvidence(task))
            .collect(Collectors.groupingBy(Task::instanceId, TreeMap::new, Collectors.toList()));
    live.values().forEach(this::note);
    SortedSet<String> newest = situation.homes().volumes().apply(service.taskDefinition());
    noteEnded(tasks, newest);
    shrink(live, newest);
    return List.copyOf(homes.values());
  }

  /** A release is kept, because an old task would bring the home back. */
  private boolean isNeeded(VolumeHome home, List<Task> tasks) {
    if (machines.apply(home.instance()).isPresent()) {
      return true;
    }
    return home.isReleased()
        ? tasks.stream().anyMatch(task -> !isAfter(task, home))
        : home.tasks() > 0 && !home.predates(service);
  }

  private static boolean isAfter(Task task, VolumeHome home) {
    return task.createdAt().millis() > home.since().millis();
  }

  /** A task that stays with released data, because its instance has returned, holds it again. */
  private boolean isEvidence(Task task) {
    VolumeHome home = homes.get(task.instanceId());
    boolean stays =
        service.isOfNewest(task)
            && task.isRunning()
            && situation.isHome(task)
            && situation.isReached(task);
    return (home == null || !home.isReleased() || isAfter(task, home) || stays)
        && !used.apply(task).isEmpty();
  }

  /** Takes tasks of one instance. One that replaces another adds nothing to their number. */
  private void note(List<Task> there) {
    String instance = there.getFirst().instanceId();
    SortedSet<String> volumes = new TreeSet<>();
    there.forEach(task -> volumes.addAll(used.apply(task)));
    VolumeHome known = homes.get(instance);
    boolean isNew = known == null || known.isReleased() || known.predates(service);
    if (known != null && !isNew && Sets.union(known.volumes(), volumes).size() <= VOLUMES_MAX) {
      volumes.addAll(known.volumes());
    }
    VolumeHome home =
        new VolumeHome(
            service.clusterName(),
            service.serviceName(),
            instance,
            machines.apply(instance).orElse(""),
            volumes,
            known == null ? 0 : known.tasks(),
            known == null ? 0 : known.idle(),
            known == null || isNew ? now() : known.since());
    homes.put(instance, home);
    int grown = Math.min(together(there), home.tasks() + service.desiredCount() - seats(volumes));
    homes.put(instance, home.withTasks(Math.max(Math.max(1, home.tasks()), grown)));
  }

  /** The clock of a scheduler may be behind that of the manager that has created the service. */
  private Moment now() {
    return new Moment(Math.max(situation.now().millis(), service.createdAt().millis()));
  }

  private static int together(List<Task> there) {
    Multiset<String> byDeployment = HashMultiset.create();
    there.stream()
        .filter(task -> task.progress().healthStatus() != HealthStatus.UNHEALTHY)
        .forEach(task -> byDeployment.add(String.valueOf(task.startedBy())));
    return byDeployment.entrySet().stream().mapToInt(each -> each.getCount()).max().orElse(0);
  }

  private int seats(Set<String> volumes) {
    return homes.values().stream()
        .filter(home -> home.hasAny(volumes))
        .mapToInt(VolumeHome::tasks)
        .sum();
  }

  /** A task may have come and gone while no scheduler looked. The latest ones have the data. */
  private void noteEnded(List<Task> tasks, Set<String> newest) {
    List<VolumeHome> released = homes.values().stream().filter(VolumeHome::isReleased).toList();
    List<Task> ended =
        tasks.stream()
            .filter(task -> task.progress().isToStop())
            .filter(task -> task.createdAt().millis() >= service.createdAt().millis())
            .filter(task -> released.stream().allMatch(home -> isAfter(task, home)))
            .sorted(Comparator.comparingLong(task -> -task.createdAt().millis()))
            .toList();
    for (Task task : ended) {
      if (seats(newest) >= Math.max(1, service.desiredCount())) {
        return;
      }
      VolumeHome known = homes.get(task.instanceId());
      if ((known == null || !known.hasAny(newest))
          && !Collections.disjoint(used.apply(task), newest)) {
        note(List.of(task));
      }
    }
  }

  /** Once a smaller service has all its tasks, it needs the other homes only to grow again. */
  private void shrink(SortedMap<String, List<Task>> live, Set<String> newest) {
    List<VolumeHome> filled =
        homes.values().stream()
            .filter(home -> home.hasAny(newest))
            .map(home ->
                home.withTasks(
                    Math.min(home.tasks(), live.getOrDefault(home.instance(), List.of()).size())))
            .toList();
    int wanted = service.desiredCount();
    if (wanted > 0 && filled.stream().mapToInt(VolumeHome::tasks).sum() >= wanted) {
      filled.forEach(home -> homes.put(home.instance(), home));
    }
  }
}
