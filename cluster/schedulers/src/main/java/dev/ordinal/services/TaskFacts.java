package dev.ordinal.services;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerCheck;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.workload.EnvironmentWorkloads;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up what planners need to know about tasks, and what the tasks' records do not say. */
public final class TaskFacts {
  private final Catalog seen;
  private final Moment now;

  /** The longest check time of each definition that was needed, by ARN. */
  private final Map<String, Optional<Duration>> checkTimes = new HashMap<>();

  /** For one thread. */
  public TaskFacts(Catalog seen, Moment now) {
    this.seen = seen;
    this.now = now;
  }

  Catalog seen() {
    return seen;
  }

  public Moment now() {
    return now;
  }

  /**
   * The longest time that the task's health checks need for their first result. Empty if it has
   * none, or if its agent is too old to run them.
   */
  public Optional<Duration> checkTime(Task task) {
    Optional<Duration> ofCommands =
        checkTimes
            .computeIfAbsent(task.taskDefinitionArn(), this::longestCheckTime)
            .filter(_ -> runsChecks(task));
    Stream<Duration> ofServers =
        ServerChecks.of(task).filter(_ -> checksServers(task)).map(ServerCheck::verdictTime);
    return Stream.concat(ofCommands.stream(), ofServers).max(Comparator.naturalOrder());
  }

  /** An agent may have been replaced by an older one. */
  private boolean checksServers(Task task) {
    return seen.instance(task.clusterName(), task.instanceId())
        .filter(instance -> instance.has(Capabilities.SERVER_CHECKS))
        .isPresent();
  }

  private Optional<Duration> longestCheckTime(String definitionArn) {
    return seen.definition(definitionArn).stream()
        .flatMap(definition -> definition.containerDefinitions().stream())
        .filter(ContainerDefinition::isEssential)
        .flatMap(container -> Stream.ofNullable(container.healthCheck()))
        .map(TaskFacts::checkTime)
        .max(Comparator.naturalOrder());
  }

  private static Duration checkTime(ContainerDefinition.HealthCheck check) {
    return Duration.ofSeconds(check.interval())
        .plusSeconds(check.timeout())
        .multipliedBy(check.retries())
        .plusSeconds(Objects.requireNonNullElse(check.startPeriod(), 0));
  }

  /** A container that was started without its check has none, even if its agent now runs checks. */
  private boolean runsChecks(Task task) {
    return !NoEffect.includes(task, "healthCheck")
        && seen.instance(task.clusterName(), task.instanceId()).stream()
            .flatMap(instance -> instance.attributes().stream())
            .anyMatch(attribute -> attribute.name().equals(Capabilities.HEALTH_CHECK));
  }

  boolean isOnHost(Task task) {
    return seen.definition(task.taskDefinitionArn())
        .filter(definition -> "host".equals(definition.networkMode()))
        .isPresent();
  }

  boolean isProtected(Task task) {
    return seen.protection(task.clusterName(), task.id(), now).isPresent();
  }

  /** The order ID of the task's last change. */
  long version(Task task) {
    return seen.task(task.clusterName(), task.id()).orElseThrow().version();
  }

  /**
   * The IDs of draining instances that run other tasks than daemons. A task that is stopping counts
   * while its agent is connected.
   *
   * @param services all of the cluster
   */
  SortedSet<String> busy(List<InstanceState> instances, List<Service> services) {
    Set<String> daemons =
        services.stream().filter(Service::isDaemon).map(Service::group).collect(Collectors.toSet());
    return instances.stream()
        .filter(state -> state.instance().status() == ContainerInstance.Status.DRAINING)
        .filter(state ->
            seen.tasksOn(state.cluster(), state.id()).stream()
                .map(Versioned::value)
                .filter(task -> state.agentConnected() || !task.progress().isToStop())
                .anyMatch(task ->
                    !daemons.contains(task.group())
                        && !task.group().startsWith(EnvironmentWorkloads.GROUP)))
        .map(InstanceState::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
