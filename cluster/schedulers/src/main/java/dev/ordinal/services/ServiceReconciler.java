package dev.ordinal.services;

import com.google.common.collect.Sets;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.DrainTag;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ServiceProviders;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.OutdatedImage;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.services.plan.DeploymentMonitor;
import dev.ordinal.services.plan.DeploymentMonitor.Decision;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.ServicePlanner;
import dev.ordinal.services.plan.ServiceWaits;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.services.plan.Traffic;
import dev.ordinal.services.plan.ZoneBalance;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Takes the next step for each service whose records, tasks or instances have changed. */
public final class ServiceReconciler implements Reconciler, AutoCloseable {
  /** The item that deletes the details of services that are gone. */
  private static final Name ORPHANS = new Name("", "");

  /** How the group of a service's tasks begins. */
  private static final String GROUP = "service:";

  private final ClusterStore store;
  private final InstantSource clock;
  private final ServiceTasks tasks;
  private final ServicePreemption preemption;
  private final ServiceScheduler.Pace pace;
  private final LostInstances lost = new LostInstances();
  private final PortCheck ports;

  /** Uses the store and the clock of {@code engine}. */
  public ServiceReconciler(Engine engine, ServiceScheduler.Pace pace) {
    this(engine, pace, PortCheck::connects);
  }

  /** The same without a network: {@code isOpen} tells whether an address and a port accept. */
  public ServiceReconciler(
      Engine engine, ServiceScheduler.Pace pace, BiPredicate<String, Integer> isOpen) {
    this.ports = new PortCheck(engine.store().host(), isOpen);
    this.store = engine.store();
    this.clock = engine.clock();
    this.preemption = new ServicePreemption(engine);
    this.tasks = new ServiceTasks(engine, clock, preemption);
    this.pace = pace;
  }

  @Override
  public List<Name> all(Catalog seen) {
    Stream<Name> services =
        seen.clusters().stream()
            .flatMap(cluster -> seen.services(cluster.clusterName()))
            .map(service -> new Name(service.clusterName(), service.serviceName()));
    return Stream.concat(services, Stream.of(ORPHANS)).toList();
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    List<Name> services = new ArrayList<>(change.services());
    if (services.stream().anyMatch(each -> seen.service(each.cluster(), each.name()).isEmpty())) {
      services.add(ORPHANS);
    }
    change.groups().forEach(group -> addOwner(group.cluster(), group.name(), services));
    for (Name instance : Sets.union(change.instances(), reporters(change))) {
      seen.instanceState(instance.cluster(), instance.name()).stream()
          .flatMap(state -> state.tasks().stream())
          .forEach(task -> addOwner(instance.cluster(), task.group(), services));
    }
    return services;
  }

  /** The instances whose agents have sent another report about their mounts. */
  private static Set<Name> reporters(Touched change) {
    Set<Name> instances = new LinkedHashSet<>();
    change.others().stream()
        .filter(FeatureRows.REPORTS.range()::contains)
        .forEach(key -> instances.add(new Name(Keys.parts(key).get(2), Keys.last(key))));
    return instances;
  }

  /** RunTask accepts any group, also one that no service can have. */
  private static void addOwner(String cluster, String group, List<Name> services) {
    if (group.startsWith(GROUP) && !group.contains("/")) {
      services.add(new Name(cluster, group.substring(GROUP.length())));
    }
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    if (item.equals(ORPHANS)) {
      ServiceRecords.deleteOrphans(store, seen);
      return Revisit.NEVER;
    }
    String cluster = item.cluster();
    Optional<Service> service = seen.service(cluster, item.name());
    if (service.isEmpty()) {
      preemption.release(seen, new Name(cluster, GROUP + item.name()));
      return Revisit.NEVER;
    }
    TaskFacts facts = new TaskFacts(seen, new Moment(clock.millis()));
    Health health = new Health(facts.now(), pace.healthyAfter(), facts::checkTime);
    SortedSet<String> busy =
        service.get().isDaemon()
            ? facts.busy(seen.instanceStates(cluster), seen.services(cluster).toList())
            : new TreeSet<>();
    Situation situation =
        lost.situation(cluster, seen.roster(cluster), health)
            .losing(ServiceRecords.lostInstances(seen, service.get()))
            .with(busy, facts::isProtected);
    List<Task> own = seen.tasks(cluster, service.get().group());
    return new Pass(facts, service.get(), own, situation).run(shares);
  }

  /** One look at one service. */
  private final class Pass {
    private final TaskFacts facts;
    private final Catalog seen;
    private final ManagedService managed;
    private final List<Task> own;
    private final Situation situation;
    private final ServiceEvents events;
    private final ServiceSteps steps;
    private final Traffic traffic;
    private final ServiceStorage storage;

    private Pass(TaskFacts facts, Service service, List<Task> own, Situation situation) {
      this.facts = facts;
      this.seen = facts.seen();
      this.managed = ServiceRecords.joined(seen, service);
      this.storage = new ServiceStorage(seen, service, own);
      this.own = storage.tasks();
      this.situation =
          situation
              .with(storage.homes())
              .with(FeatureRows.of(seen, service, managed.revision().id()).inForce(managed));
      this.events = new ServiceEvents(store, clock, managed);
      this.steps = new ServiceSteps(events);
      this.traffic =
          new Traffic(
              managed,
              seen.targets(service),
              DrainTag.of(seen, service).orElse(pace.draining()),
              facts::isOnHost,
              task -> FeatureRows.of(seen, service, task.startedBy()).hasAliases());
    }

    /** A change of the deployment ends the pass, so that no task starts after it has failed. */
    private Revisit run(Shares shares) {
      Service service = managed.service();
      List<Task> served = traffic.asServed(own);
      if (!service.isActive()) {
        ServicePlan plan = ServicePlanner.end(served, situation);
        Revisit next = carryOut(plan, traffic.plan(own, plan.stops(), situation), shares);
        boolean _ = steps.record(null);
        steps.settle(own, plan);
        return next;
      } else if (updateDetails() || new ImagePins(store, seen, service).update(own, facts.now())) {
        return Revisit.NEXT;
      } else if (storage.updateHomes(served, situation, events)) {
        return Revisit.NEXT;
      }
      ServiceDemand demand = new ServiceProviders(seen, managed).demand();
      DeploymentMonitor monitor =
          new DeploymentMonitor(
              situation.health(), facts::version, arn -> seen.definition(arn).isPresent());
      Optional<Decision> failures = monitor.review(managed, served, desiredCount(demand));
      if (failures.isPresent()) {
        steps.decide(failures.get());
        return Revisit.NEXT;
      }
      ServicePlan plan =
          ServicePlanner.plan(
              managed,
              demand,
              served,
              this::need,
              situation.atCeiling(refusal(demand).isPresent()));
      if (!plan.starts().isEmpty() && situation.awaitsLoad(service, demand.rules())) {
        return Revisit.SOON;
      } else if (!plan.starts().isEmpty() && tasks.beginHour(seen, service)) {
        return Revisit.NEXT;
      }
      TargetPlan targets = traffic.plan(own, plan.stops(), situation);
      Revisit next = carryOut(plan, targets, shares);
      if (next == Revisit.WITH_INSTANCES && demand.rules().queriesLookAtTasks()) {
        next = Revisit.SOON;
      }
      List<Instance> registered =
          ReservationRows.fleetFor(seen, service.clusterName(), service.group()).instances();
      ServiceWaits waits = new ServiceWaits(service, demand, plan, served, situation, registered);
      if (!explain(waits, targets) && next != Revisit.NEXT) {
        next = Revisit.SOON;
      }
      List<OutdatedImage> outdated = OutdatedImage.in(service, own);
      if (!storage.awaitsMount() || plan.state() != ServicePlan.State.STEADY) {
        monitor
            .complete(managed, plan)
            // A rollback has no better image to offer.
            .filter(_ -> outdated.isEmpty() || managed.latest().status() != Status.IN_PROGRESS)
            .ifPresentOrElse(steps::complete, () -> steps.settle(own, plan));
      }
      outdated.stream().limit(1).map(ServiceWarnings::of).forEach(events::tellOncePerDeployment);
      return next;
    }

    /** Stores missing details, and the lost instances. Returns whether they were outdated. */
    private boolean updateDetails() {
      List<String> ids =
          own.stream().filter(situation::isLost).map(Task::instanceId).distinct().sorted().toList();
      ManagedService next =
          new ManagedService(managed.service(), managed.details().withLostInstances(ids));
      if (ServiceRecords.isStored(seen, next)) {
        return false;
      }
      Set<String> known = Set.copyOf(managed.details().lostInstances());
      List<String> fresh =
          own.stream()
              .filter(task -> situation.isLost(task) && !known.contains(task.instanceId()))
              .map(Task::id)
              .toList();
      String event =
          "has lost contact with %d tasks: %s.".formatted(fresh.size(), ServiceEvents.named(fresh));
      events.decide(next, fresh.isEmpty() ? List.of() : List.of(Notice.plain(event)));
      return true;
    }

    private long desiredCount(ServiceDemand demand) {
      return managed.service().isDaemon()
          ? demand.daemonPlaces(situation.instances().values()).size()
          : managed.service().desiredCount();
    }

    /** Reports and records why the service waits. Returns whether the record is up to date. */
    private boolean explain(ServiceWaits waits, TargetPlan targets) {
      Optional<WaitReason> ofStorage = storage.waitReason(waits.tasks(), situation);
      if (ofStorage.isPresent()) {
        events.tellOnce(Notice.refused(ofStorage.get()));
        return steps.record(ofStorage.get());
      }
      Optional<WaitReason> refusal =
          refusal(waits.demand()).filter(_ -> !waits.plan().starts().isEmpty());
      if (refusal.isPresent()) {
        events.tellOnce(Notice.refused(refusal.get()));
        return steps.record(refusal.get());
      }
      Optional<WaitReason.NoPlace> unplaced =
          waits
              .unplaced(this::need)
              .map(none ->
                  none.withReserved(
                      ReservationRows.in(seen, managed.service().clusterName())
                          .instancesOfOthers(managed.service().group())));
      unplaced.ifPresent(none -> steps.unplaced(none, waits.demand().need()));
      WaitReason ofTargets =
          targets.unknown().isEmpty() ? null : new WaitReason.NoAddress(Traffic.ADDRESS);
      return steps.record(waits.reason(unplaced, desiredCount(waits.demand())).orElse(ofTargets));
    }

    private Optional<WaitReason> refusal(ServiceDemand demand) {
      Service service = managed.service();
      return QuotaCheck.refusalByUsage(
          seen,
          service.clusterName(),
          ServiceRecords.entitlement(seen, service),
          Resources.of(demand.need()));
    }

    private Need need(Task task) {
      return Needs.of(task, definition(task.taskDefinitionArn()));
    }

    private Revisit carryOut(ServicePlan plan, TargetPlan targets, Shares shares) {

      preemption.trim(seen, managed.service(), plan, own);
      int others = 0;
      boolean isWorkLeft =
          plan.stops().size() == ServicePlan.STOPS_MAX && !targets.stops().isEmpty();
      for (Starts starts : plan.starts()) {
        List<String> started = tasks.start(seen, managed, starts, others, shares);
        steps.started(started);
        isWorkLeft |= started.size() == ServiceTasks.STARTS_MAX;
        others += starts.count();
      }
      List<TargetPlan.Stop> stops = new ArrayList<>(targets.stops());
      stops.addAll(traffic.failed(new TargetChanges(events, ports).apply(targets)));
      stops.replaceAll(storage::explained);
      steps.stop(stops, facts::isProtected);
      tasks.claim(seen, managed, plan.starts());
      if (isWorkLeft) {
        return Revisit.NEXT;
      } else if (!isSettled(plan, targets) || awaitsRoomInZone() || storage.awaitsMount()) {
        return Revisit.SOON;
      }
      return managed.service().isDaemon() || situation.features().rebalances()
          ? Revisit.WITH_INSTANCES
          : Revisit.NEVER;
    }

    /** Whether the end of another task may allow a move. */
    private boolean awaitsRoomInZone() {
      return managed.service().isActive()
          && !managed.service().isDaemon()
          && situation.features().rebalances()
          && !situation.homes().bind(managed.service())
          && new ZoneBalance(new ServiceProviders(seen, managed).demand(), situation).isUneven(own);
    }

    /** Whether neither time nor the tasks of others can call for another step. */
    private boolean isSettled(ServicePlan plan, TargetPlan targets) {
      return (plan.state() == ServicePlan.State.STEADY || plan.state() == ServicePlan.State.OVER)
          && targets.stops().isEmpty()
          && targets.ready().isEmpty()
          && targets.gone().isEmpty()
          && traffic.isNoneDraining()
          && situation.busy().isEmpty()
          // A protected task may be kept although it is no longer wanted.
          && own.stream().noneMatch(facts::isProtected)
          && own.stream().noneMatch(situation::mayBeLost);
    }

    /** A revision is not deleted while a service or a task uses it. */
    private TaskDefinition definition(String arn) {
      return seen.definition(arn).orElseThrow();
    }
  }

  @Override
  public void close() {
    ports.close();
  }
}
