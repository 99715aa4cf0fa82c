package dev.ordinal.services;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskOptions;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.services.plan.Starts;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts the tasks of services. Several schedulers may do so at the same time: each task has a
 * number in its deployment and is started once.
 */
public record ServiceTasks(TaskLauncher launcher, InstantSource clock) {

  /** The limit of starts for one service in one pass, so that others get their turn. */
  static final int STARTS_MAX = 500;

  /** In one transaction. */
  private static final int BATCH = 100;

  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * Starts this copy's share of some tasks, until no instance has room. They get the first numbers
   * that are free in {@code seen}, across all deployments, so schedulers that see the same state
   * start the same tasks.
   *
   * @param others how many of the free numbers belong to other starts of the same decision
   */
  public List<String> start(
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
        yield inBatches(service, ids, some -> launcher.start(tasks, some, false));
      }
      case Starts.OneOnEach(_, List<String> instances) -> {
        SequencedMap<String, String> places = new LinkedHashMap<>();
        instances.stream()
            .filter(instance -> shares.has(service.serviceArn() + instance))
            .limit(STARTS_MAX)
            .forEach(instance ->
                places.put(
                    free(seen, service, instance + "/").findFirst().orElseThrow(), instance));
        yield inBatches(
            service,
            List.copyOf(places.keySet()),
            some ->
                launcher.startOn(
                    tasks, new LinkedHashMap<>(Maps.filterKeys(places, some::contains))));
      }
    };
  }

  /** Starts one batch after the other, until none of a batch has room or the service changes. */
  private List<String> inBatches(
      Service service, List<String> ids, Function<List<String>, TaskLauncher.Started> start) {
    List<String> started = new ArrayList<>();

    for (List<String> batch : Lists.partition(ids, BATCH)) {
      List<String> some = start.apply(batch).tasks();
      started.addAll(some);
      if (some.isEmpty() || !isAsSeen(service)) {
        break;
      }
    }
    return started;
  }

  private boolean isAsSeen(Service seen) {
    return launcher
        .store()
        .latest()
        .service(seen.clusterName(), seen.serviceName())
        .filter(now -> now.isActive() && now.deployments().equals(seen.deployments()))
        .filter(now -> now.desiredCount() == seen.desiredCount())
        .isPresent();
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
    String origin = service.serviceArn() + "/" + newest.id() + "/" + hour + "/" + place;
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> TaskTemplate.id(origin + number, 0))
        .filter(id -> !seen.hasTask(cluster, id));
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
}
