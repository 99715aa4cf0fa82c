package dev.ordinal.services;

import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskOptions;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.PlacementFailure;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.services.plan.Starts;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts the tasks of services. Several schedulers may do so at the same time: each task has a
 * number in its deployment and is started once.
 */
public record ServiceTasks(TaskLauncher launcher, InstantSource clock) {
  /** In the order of the checks; constraints are checked last. */
  private static final List<String> CHECKS =
      List.of(
          "INACTIVE", "AGENT", "ATTRIBUTE", "RESOURCE:CPU", "RESOURCE:MEMORY", "RESOURCE:PORTS");

  /** The limit of starts for one service in one pass, so that others get their turn. */
  private static final int STARTS_MAX = 100;

  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * The result of a start.
   *
   * @param tasks the IDs of those that were started
   * @param obstacle why others were not; empty: all were
   * @param details what the closest instance lacks; may be empty
   */
  public record Result(List<String> tasks, String obstacle, String details) {}

  /**
   * Starts this copy's share of some tasks, until no instance has room. They get the first numbers
   * that are free in {@code seen}, across all deployments, so schedulers that see the same state
   * start the same tasks.
   *
   * @param others how many of the free numbers belong to other starts of the same decision
   */
  public Result start(
      Catalog seen, ManagedService managed, Starts starts, int others, Shares shares) {
    Service service = managed.service();
    TaskTemplate tasks = template(seen, managed, starts.deployment());
    return switch (starts) {
      case Starts.Anywhere(_, int count) -> {
        List<String> ids =
            free(seen, service, "")
                .skip(others)
                .limit(count)
                .filter(shares::has)
                .limit(STARTS_MAX)
                .toList();
        yield result(ids.size(), launcher.start(tasks, ids, false));
      }
      case Starts.OneOnEach(_, List<String> instances) -> {
        SequencedMap<String, String> places = new LinkedHashMap<>();
        instances.stream()
            .filter(instance -> shares.has(service.serviceArn() + instance))
            .limit(STARTS_MAX)
            .forEach(instance ->
                places.put(
                    free(seen, service, instance + "/").findFirst().orElseThrow(), instance));
        yield result(places.size(), launcher.startOn(tasks, places));
      }
    };
  }

  /**
   * The IDs of the tasks that can still be started. They are derived from the newest deployment,
   * also for tasks of older ones, and from the hour, because stopped tasks are deleted after a
   * while, and their IDs must not be used again.
   */
  private Stream<String> free(Catalog seen, Service service, String place) {
    Deployment newest = service.deployments().getFirst();
    long hour = (clock.millis() - newest.createdAt().millis()) / HOUR_MILLIS;
    String cluster = service.clusterName();
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number ->
            TaskTemplate.id(
                "%s/%s/%d/%s%d".formatted(service.serviceArn(), newest.id(), hour, place, number),
                0))
        .filter(id -> seen.task(cluster, id).isEmpty());
  }

  private static TaskTemplate template(Catalog seen, ManagedService managed, String deployment) {
    Service service = managed.service();
    ServiceSettings settings = managed.settings();
    ServiceRevision.Template revision = managed.revision(deployment).template();
    TaskDefinition definition = seen.definition(revision.taskDefinition()).orElseThrow();
    NetworkConfiguration network = revision.networkConfiguration();
    TaskOptions options =
        new TaskOptions(
            revision.effectiveLaunchType(),
            revision.platformVersion(),
            CapacityProviderStrategy.chosen(revision.capacityProviderStrategy()).orElse(null),
            settings.enableExecuteCommand(),
            network == null ? List.of() : network.subnets(),
            network == null ? List.of() : network.securityGroups(),
            seen.inheritedTags(
                service.clusterName(),
                service.serviceName(),
                definition,
                settings.propagateTags(),
                settings.enableECSManagedTags()),
            null);
    return TaskTemplate.of(
            service.clusterName(),
            definition,
            ServiceDemand.of(service, definition).rules(),
            deployment)
        .with(options);
  }

  /** Describes the instance that passed the most checks, as ECS does. */
  private static Result result(int wanted, TaskLauncher.Started started) {
    if (started.tasks().size() >= wanted) {
      return new Result(started.tasks(), "", "");
    }
    return started.reasons().entrySet().stream()
        .max(Comparator.comparingInt(each -> rank(each.getValue())))
        .map(closest ->
            new Result(
                started.tasks(),
                PlacementFailure.sentence(closest.getKey(), closest.getValue()),
                started.details().getOrDefault(closest.getKey(), "")))
        .orElse(new Result(started.tasks(), PlacementFailure.NO_INSTANCES, ""));
  }

  private static int rank(String reason) {
    int check = CHECKS.indexOf(reason);
    return check < 0 ? CHECKS.size() : check;
  }
}
