package dev.ordinal.services.plan;

import static java.util.stream.Collectors.groupingBy;

import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A deployment in progress, and the older one to fall back on while it fails. Where each instance
 * has one task, one of them tries the new deployment first.
 */
public final class Rollout {
  private final String newest;

  /** Whether the newest deployment has failed for good, and starts no more tasks. */
  private final boolean isHalted;

  private final List<Task> all;
  private final Health health;

  /** Tasks whose progress is known: stopped ones, and those whose agent is connected. */
  private final List<Task> known;

  private final TrackRecord progress;
  private final Optional<String> fallback;

  /** Of the newest deployment of a service with these tasks, including stopped ones. */
  public Rollout(ManagedService service, List<Task> tasks, Situation situation) {
    this.newest = service.revision().id();
    this.isHalted = service.isHalted();
    this.all = List.copyOf(tasks);
    this.health = situation.health();
    this.known =
        tasks.stream()
            .filter(task -> task.progress().isStopped() || situation.isReached(task))
            .toList();
    this.progress = TrackRecord.of(newest, known, health);
    this.fallback =
        fallback(
            service.service().deployments().stream()
                .skip(1)
                .map(Deployment::id)
                .filter(each -> !service.hasFailed(each))
                .toList());
  }

  /** The last deployment that proved healthy, or else the one that ran longest. */
  private Optional<String> fallback(List<String> older) {
    return older.stream()
        .filter(each -> recordOf(each).isProven())
        .findFirst()
        .or(() ->
            older.stream()
                .filter(each -> recordOf(each).hasBegun())
                .max(Comparator.comparingLong(each -> recordOf(each).longestMillis())));
  }

  private static boolean isOf(String deployment, Task task) {
    return deployment.equals(task.startedBy());
  }

  /**
   * Uses all tasks, so that a good deployment stays good while agents are disconnected, for example
   * when a manager restarts.
   */
  private TrackRecord recordOf(String deployment) {
    return TrackRecord.of(deployment, all, health);
  }

  /** The record of the newest deployment. */
  public TrackRecord progress() {
    return progress;
  }

  /** The ID of the deployment to fall back on until the newest has proved healthy. */
  public Optional<String> fallback() {
    return fallback;
  }

  boolean isHalted() {
    return isHalted;
  }

  boolean isOfFallback(Task task) {
    return fallback.stream().anyMatch(each -> isOf(each, task));
  }

  /** How long starts of the fallback must wait because its tasks fail too. */
  long fallbackPauseMillis(int together) {
    return fallback.map(each -> recordOf(each).pauseMillis(together, health.now())).orElse(0L);
  }

  /**
   * The deployment of the next task on an instance that has none; empty: the start must wait.
   *
   * @param there all earlier tasks of that instance
   * @param hasRoom whether a task of the newest deployment has capacity there
   */
  Optional<String> next(List<Task> there, boolean hasRoom) {
    Optional<String> next =
        isHalted
            ? fallback
            : fallback.filter(_ -> !hasRoom || failsNow(there)).or(() -> Optional.of(newest));
    return next.filter(
        each -> TrackRecord.of(each, there, health).pauseMillis(1, health.now()) == 0);
  }

  private boolean failsNow(List<Task> there) {
    return progress.isProven()
        ? hasToWait(TrackRecord.of(newest, there, health))
        : progress.failures() > 0 && (hasToWait(progress) || isTried());
  }

  /**
   * Whether {@code instance} has capacity for {@code need} once a task that uses {@code before} on
   * the GPUs {@code gpuIds} has ended.
   */
  public static boolean fits(Instance instance, Need before, List<String> gpuIds, Need need) {
    Free free = instance.free();
    return free.cpu() + before.cpu() >= need.cpu()
        && free.memory() + before.memory() >= need.memory()
        && instance.without(before, "", gpuIds).free().largestGpuMilli() >= need.gpu().totalMilli()
        && need.ports().stream()
            .allMatch(port -> before.ports().contains(port) || !free.takenPorts().contains(port))
        && instance.lacks(need).isEmpty();
  }

  /**
   * Chooses running tasks of older deployments that must stop for the newest. Until that has proved
   * healthy, it is one at a time, preferably on an instance where it failed before; afterwards all.
   *
   * @param most the limit
   * @param isStarting whether a task of the newest deployment is about to start
   */
  List<Task> givingWay(List<Task> older, long most, boolean isStarting) {
    long limit = isStarting && !progress.isProven() ? 0 : Math.min(most, atOnce());
    if (limit <= 0) {
      return List.of();
    }
    Map<String, List<Task>> places = known.stream().collect(groupingBy(Task::containerInstanceArn));
    List<Task> ready = new ArrayList<>();
    for (Task task : older) {
      List<Task> there = places.getOrDefault(task.containerInstanceArn(), List.of());
      TrackRecord here = TrackRecord.of(newest, there, health);
      if (here.failures() > 0 && !progress.isProven()) {
        ready.addFirst(task);
      } else if (!hasToWait(here)) {
        ready.add(task);
      }
    }
    return ready.stream().limit(limit).toList();
  }

  /** Whether {@code current}, the tasks of the newest deployment, are all that is wanted. */
  boolean isComplete(List<Task> current, long wanted) {
    return !isHalted
        && current.stream().filter(health::isReady).count() == wanted
        && (current.stream().allMatch(health::isHealthy)
            || (progress.isProven() && progress.failures() == 0));
  }

  /** How many good tasks may stop at once for the newest deployment. */
  long atOnce() {
    if (isHalted) {
      return 0;
    } else if (progress.isProven()) {
      return Long.MAX_VALUE;
    }
    return isTried() || hasToWait(progress) ? 0 : 1;
  }

  /**
   * Whether the newest deployment is halted or waits between two attempts, so that good tasks run
   * everywhere.
   */
  boolean isSuspended() {
    return fallback.isPresent() && (isHalted || hasToWait(progress));
  }

  /**
   * Whether an attempt is in progress: a new task is not healthy yet, or an old one is stopping for
   * it.
   */
  private boolean isTried() {
    return known.stream()
        .filter(task -> !task.progress().isStopped())
        .anyMatch(
            task -> isOf(newest, task) ? !health.isHealthy(task) : task.progress().isToStop());
  }

  /**
   * Whether the next attempt must wait. As a good task stops for each attempt, its successor must
   * run for a while first.
   */
  private boolean hasToWait(TrackRecord failing) {
    long since = health.now().millis() - failing.lastFailureMillis();
    return failing.failures() > 0
        && (failing.pauseMillis(1, health.now()) > 0 || since < health.healthyAfter().toMillis());
  }
}
