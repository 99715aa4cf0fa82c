package dev.ordinal.services;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceProviders;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDetails;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.services.plan.Starts;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts the tasks of services. Several schedulers may do so at the same time: each task has a
 * number in its deployment and is started once.
 */
public record ServiceTasks(Engine engine, InstantSource clock, ServicePreemption preemption) {

  /** The limit of starts for one service in one pass, so that others get their turn. */
  static final int STARTS_MAX = 500;

  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * Starts this copy's share of some tasks, until no instance has capacity. They get the first
   * numbers that are free in {@code seen}, across all deployments, so schedulers that see the same
   * state start the same tasks.
   *
   * @param others how many of the free numbers belong to other starts of the same decision
   */
  public List<String> start(
      Catalog seen, ManagedService managed, Starts starts, int others, Shares shares) {
    Service service = managed.service();
    Round round = engine.round(service.clusterName());
    Predicate<Catalog> isWanted = isWanted(seen, managed);
    Arrival arrival = preemption.arrival(service.clusterName(), service.group());
    int placed = 0;
    for (Stream<NewTask> wanted : wanted(seen, managed, starts, others, shares)) {
      boolean goesOn = true;
      for (Iterator<NewTask> rest = wanted.iterator();
          goesOn && placed < STARTS_MAX && rest.hasNext(); ) {
        boolean isBlocked =
            round
                    .offer(
                        WorkItem.of(rest.next())
                            .onlyIf(isWanted)
                            .usingReservation(service.group())
                            .arrivedAt(arrival))
                    .orElse(null)
                instanceof ItemResult.Blocked;
        placed += isBlocked ? 0 : 1;
        goesOn = !(isBlocked && starts instanceof Starts.Anywhere) && !hasChanged(seen, service);
      }
    }
    return round.finish().stream()
        .map(each -> each.item().name())
        .filter(id -> engine.store().latest().hasTask(service.clusterName(), id))
        .toList();
  }

  /** Returns the tasks of each capacity provider apart, so that a full one holds up no other. */
  private List<Stream<NewTask>> wanted(
      Catalog seen, ManagedService managed, Starts starts, int others, Shares shares) {
    Service service = managed.service();
    List<Stream<NewTask>> all = new ArrayList<>();
    int earlier = others;
    for (ServiceProviders.Batch batch : batches(seen, managed, starts)) {
      TaskTemplate tasks = template(seen, managed, starts.deployment(), batch.providers());
      Where where = LeavingTasks.where(seen, managed, tasks);
      all.add(
          switch (starts) {
            case Starts.Anywhere _ ->
                free(seen, service, "")
                    .skip(earlier)
                    .limit(batch.count())
                    .filter(shares::has)
                    .map(id -> new NewTask(tasks, id, where));
            case Starts.OneOnEach(_, List<String> instances) ->
                instances.stream()
                    .filter(instance -> takesTasks(seen, service, instance))
                    .filter(instance -> shares.has(service.serviceArn() + instance))
                    .map(instance ->
                        new NewTask(
                            tasks,
                            free(seen, service, instance + "/").findFirst().orElseThrow(),
                            new Where.On(List.of(instance))));
          });
      earlier += batch.count();
    }
    return all;
  }

  private static List<ServiceProviders.Batch> batches(
      Catalog seen, ManagedService managed, Starts starts) {
    ServiceProviders providers = new ServiceProviders(seen, managed);
    return starts instanceof Starts.Anywhere
        ? providers.next(starts.deployment(), starts.count())
        : List.of(new ServiceProviders.Batch(providers.all(starts.deployment()), starts.count()));
  }

  /** An instance that has returned since {@code seen} may still run the task that seems missing. */
  private static boolean takesTasks(Catalog seen, Service service, String instance) {
    return seen.fleet(service.clusterName())
        .instance(instance)
        .filter(each -> each.takesTasks() && each.isAgentConnected())
        .isPresent();
  }

  private static Predicate<Catalog> isWanted(Catalog seen, ManagedService managed) {
    Service service = managed.service();
    long generation = ServiceRecords.generation(seen, service);
    // The tasks of a lost instance count again when it returns.
    List<String> lost = managed.details().lostInstances();
    return now ->
        ServiceRecords.generation(now, service) == generation
            && (lost.isEmpty()
                || ServiceRecords.joined(now, service).details().lostInstances().equals(lost));
  }

  /**
   * Claims capacity for the first of these starts that lacks it. The claim is void once one of its
   * tasks has started.
   */
  void claim(Catalog seen, ManagedService managed, List<Starts> all) {
    Service service = managed.service();
    int count = Math.min(STARTS_MAX, all.stream().mapToInt(Starts::count).sum());
    for (Starts starts : all) {
      for (ServiceProviders.Batch batch : batches(seen, managed, starts)) {
        TaskTemplate tasks = template(seen, managed, starts.deployment(), batch.providers());
        Predicate<Catalog> isWanted = isWanted(seen, managed);
        boolean isBlocked =
            switch (starts) {
              case Starts.Anywhere _ ->
                  preemption.reserve(
                      tasks,
                      batch.count(),
                      isWanted.and(now ->
                          free(seen, service, "")
                              .limit(count)
                              .noneMatch(id -> now.hasTask(service.clusterName(), id))));
              case Starts.OneOnEach(_, List<String> instances) ->
                  preemption.reserveOn(tasks, instances, isWanted);
            };
        if (isBlocked) {
          return;
        }
      }
    }
  }

  /**
   * Moves the service's generation to the present hour, unless it is there. That fences the starts
   * with IDs of earlier hours, so all copies change to the new IDs at one order ID.
   *
   * @return whether {@code seen} is outdated now
   */
  boolean beginHour(Catalog seen, Service service) {
    long now = clock.millis();
    long generation = ServiceRecords.generation(seen, service);
    if (hour(service, now) <= hour(service, generation)) {
      return false;
    }
    boolean _ =
        engine
            .store()
            .changeIf(
                present -> ServiceRecords.generation(present, service) == generation,
                draft -> ServiceRecords.putGeneration(draft, service, now));
    return true;
  }

  /** The age of the newest deployment at {@code millis}, in whole hours. */
  private static long hour(Service service, long millis) {
    return Math.max(0, millis - service.deployments().getFirst().createdAt().millis())
        / HOUR_MILLIS;
  }

  /** Whether the goal of the service has changed since {@code seen}. */
  private boolean hasChanged(Catalog seen, Service service) {
    Function<Catalog, Optional<List<?>>> goal =
        catalog ->
            catalog
                .service(service.clusterName(), service.serviceName())
                .map(ServiceDetails::goalOf);
    return !goal.apply(engine.store().latest()).equals(goal.apply(seen));
  }

  /**
   * The IDs of the tasks that can still be started. They are derived from the newest deployment,
   * also for tasks of older ones, and from the hour of the generation, because stopped tasks are
   * deleted after a while, and their IDs must not be used again.
   */
  private Stream<String> free(Catalog seen, Service service, String place) {
    Deployment newest = service.deployments().getFirst();
    long hour = hour(service, ServiceRecords.generation(seen, service));
    String cluster = service.clusterName();
    String origin = service.serviceArn() + "/" + newest.id() + "/" + hour + "/" + place;
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> TaskTemplate.id(origin + number, 0))
        .filter(id -> !seen.hasTask(cluster, id));
  }

  private static TaskTemplate template(
      Catalog seen, ManagedService managed, String deployment, List<String> providers) {
    Service service = managed.service();
    ServiceSettings settings = managed.settings();
    ServiceRevision.Template revision = managed.revision(deployment).template();
    TaskDefinition definition = seen.definition(revision.taskDefinition()).orElseThrow();
    NetworkConfiguration network = revision.networkConfiguration();
    List<Tag> tags =
        seen.inheritedTags(
            service.clusterName(),
            service.serviceName(),
            definition,
            settings.propagateTags(),
            settings.enableECSManagedTags());
    TaskOptions options =
        new TaskOptions(
            revision.effectiveLaunchType(),
            revision.platformVersion(),
            Stream.concat(
                    providers.stream(),
                    CapacityProviderStrategy.names(revision.capacityProviderStrategy()).stream())
                .findFirst()
                .orElse(null),
            settings.enableExecuteCommand(),
            network == null ? List.of() : network.subnets(),
            network == null ? List.of() : network.securityGroups(),
            Confinement.in(ServiceRecords.tags(seen, service))
                .map(each -> each.addTo(tags))
                .orElse(tags),
            null);
    return TaskTemplate.of(
            service.clusterName(),
            definition,
            ServiceProviders.rules(
                seen, service, ServiceDemand.of(service, definition), deployment, providers),
            deployment)
        .with(options)
        .with(ServiceRecords.entitlement(seen, service))
        .inSandbox(seen);
  }
}
