package dev.ordinal.services.plan;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.MeasuredLoad;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The state of a cluster that all its services share in one pass.
 *
 * @param instances by ID; the map is not copied, and must not change
 * @param givenUp the IDs of drained, deregistered or lost instances, whose tasks must be replaced
 * @param lost those of them whose agent has been away for too long
 * @param isImpaired whether the instance with an ID is impaired
 * @param health judges the health of tasks
 * @param busy the IDs of draining instances that still run other tasks than daemons
 * @param hasProtection whether a task is protected from scale-in
 * @param isAtCeiling whether the share of the service that is planned allows no further task
 * @param features those of that service's newest deployment
 * @param homes the instances that have data of that service
 */
public record Situation(
    SortedMap<String, Instance> instances,
    SortedSet<String> givenUp,
    SortedSet<String> lost,
    Predicate<String> isImpaired,
    Health health,
    SortedSet<String> busy,
    Predicate<Task> hasProtection,
    boolean isAtCeiling,
    DeploymentFeatures features,
    Homes homes) {
  /** Instances whose tasks nobody measures never get a load. */
  private static final long LOAD_WAIT_MILLIS = 10_000;

  public Situation {
    instances = Collections.unmodifiableSortedMap(instances);
    givenUp = ImmutableSortedSet.copyOfSorted(givenUp);
    lost = ImmutableSortedSet.copyOfSorted(lost);
    busy = Collections.unmodifiableSortedSet(new TreeSet<>(busy));
  }

  /** Without lost or busy instances, and without protected tasks. */
  public Situation(
      SortedMap<String, Instance> instances, SortedSet<String> givenUp, Health health) {
    this(
        instances,
        givenUp,
        new TreeSet<>(),
        _ -> false,
        health,
        new TreeSet<>(),
        _ -> false,
        false,
        DeploymentFeatures.NONE,
        Homes.NONE);
  }

  /** The same with busy instances and protected tasks. */
  public Situation with(SortedSet<String> busyInstances, Predicate<Task> protection) {
    return new Situation(
        instances,
        givenUp,
        lost,
        isImpaired,
        health,
        busyInstances,
        protection,
        isAtCeiling,
        features,
        homes);
  }

  public Situation atCeiling(boolean isReached) {
    return new Situation(
        instances,
        givenUp,
        lost,
        isImpaired,
        health,
        busy,
        hasProtection,
        isReached,
        features,
        homes);
  }

  public Situation with(DeploymentFeatures ofNewest) {
    return new Situation(
        instances,
        givenUp,
        lost,
        isImpaired,
        health,
        busy,
        hasProtection,
        isAtCeiling,
        ofNewest,
        homes);
  }

  public Situation with(Homes ofService) {
    return new Situation(
        instances,
        givenUp,
        lost,
        isImpaired,
        health,
        busy,
        hasProtection,
        isAtCeiling,
        features,
        ofService);
  }

  /** The same with further lost instances. */
  public Situation losing(Set<String> ids) {
    return lost.containsAll(ids)
        ? this
        : new Situation(
            instances,
            union(givenUp, ids),
            union(lost, ids),
            isImpaired,
            health,
            busy,
            hasProtection,
            isAtCeiling,
            features,
            homes);
  }

  private static SortedSet<String> union(SortedSet<String> some, Set<String> more) {
    return ImmutableSortedSet.copyOf(Sets.union(some, more));
  }

  /** Whether nobody knows any more if {@code task} runs. */
  public boolean isLost(Task task) {
    return !task.progress().isStopped() && lost.contains(task.instanceId());
  }

  Moment now() {
    return health.now();
  }

  /** The instance of {@code task}, which must be known. */
  Instance instance(Task task) {
    return Objects.requireNonNull(instances.get(task.instanceId()));
  }

  /** Whether the agent of {@code task} is connected. */
  boolean isReached(Task task) {
    Instance instance = instances.get(task.instanceId());
    return instance != null && instance.isAgentConnected();
  }

  /** Whether the instance of {@code task} will be lost unless its agent returns. */
  public boolean mayBeLost(Task task) {
    return !task.progress().isStopped() && !isReached(task) && !isLost(task);
  }

  /** Whether {@code task} may stay on its instance. */
  boolean isHome(Task task) {
    String instance = task.instanceId();
    return instances.containsKey(instance) && !givenUp.contains(instance);
  }

  /** Whether the task is stopping and will end soon. Tasks of lost instances are not waited for. */
  boolean isEnding(Task task) {
    return task.progress().isToStop()
        && !task.progress().isStopped()
        && (isHome(task) || isReached(task));
  }

  /** Whether the task is protected from scale-in. Protection ends when its instance is lost. */
  boolean isProtected(Task task) {
    return hasProtection.test(task) && !isLost(task);
  }

  /** Whether an instance has joined after {@code moment}, in milliseconds since 1970. */
  boolean hasJoinedAfter(long moment) {
    return instances.values().stream().anyMatch(each -> each.registeredAtMillis() > moment);
  }

  /**
   * Whether a new deployment should wait for the load by which it ranks instances. Managers publish
   * that only while a service needs it.
   */
  public boolean awaitsLoad(Service service, Rules rules) {
    long age = now().millis() - service.deployments().getFirst().createdAt().millis();
    return Math.abs(age) < LOAD_WAIT_MILLIS
        && MeasuredLoad.amounts(rules).stream()
            .map(MeasuredLoad::slack)
            .anyMatch(slack ->
                instances.values().stream()
                    .filter(each ->
                        each.isAgentConnected()
                            && each.runningTasksCount()
                                > each.groups().getOrDefault(rules.group(), 0))
                    .anyMatch(each -> each.attribute(slack) == null));
  }
}
