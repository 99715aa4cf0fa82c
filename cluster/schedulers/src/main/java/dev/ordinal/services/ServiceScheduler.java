package dev.ordinal.services;

import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.services.plan.DeploymentMonitor;
import dev.ordinal.services.plan.DeploymentMonitor.Decision;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.ServicePlanner;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.services.plan.Traffic;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts and stops tasks until each service is as requested, and again after every change. Any
 * number can run at the same time: they decide alike, and no task is started twice.
 */
public final class ServiceScheduler implements AutoCloseable {
  private final ClusterStore store;
  private final InstantSource clock = InstantSource.system();
  private final ServiceTasks tasks;
  private final Pace pace;
  private final LostInstances lost = new LostInstances();
  private final PortCheck ports = new PortCheck();
  private final ReconcileLoop loop;

  private ServiceScheduler(ClusterStore store, Realm realm, Pace pace) {
    this.store = store;
    this.pace = pace;
    this.tasks = new ServiceTasks(new TaskLauncher(store, realm), clock);
    this.loop = new ReconcileLoop(store, Service.SCHEDULER, null, this::reconcile);
  }

  /**
   * Times that tasks are given.
   *
   * @param healthyAfter how long a task has to run before it counts as healthy
   * @param draining how long a task behind a load balancer may finish its requests
   */
  public record Pace(Duration healthyAfter, Duration draining) {
    /** Enough for load balancers to notice, and for short requests to finish. */
    public static final Pace USUAL = new Pace(Health.HEALTHY_AFTER, Duration.ofSeconds(30));
  }

  /**
   * Begins.
   *
   * @param addresses replicas of the store, host:port
   * @throws RuntimeException if the store does not answer
   */
  public static ServiceScheduler start(List<String> addresses, Realm realm, Pace pace) {
    return new ServiceScheduler(
        ClusterStore.connectScheduler(addresses, "service-scheduler"), realm, pace);
  }

  /** The local copy of all clusters, without asking the store. */
  public Catalog latest() {
    return store.latest();
  }

  private void reconcile(Catalog seen, Shares shares) {
    TaskFacts facts = new TaskFacts(seen, new Moment(clock.millis()));
    Health health = new Health(facts.now(), pace.healthyAfter(), facts::checkTime);
    for (Cluster cluster : seen.clusters()) {
      List<Service> services = seen.services(cluster.clusterName()).toList();
      if (!services.isEmpty()) {
        List<InstanceState> instances = seen.instanceStates(cluster.clusterName());
        Situation situation =
            lost.situation(cluster.clusterName(), instances, health)
                .with(facts.busy(instances, services), facts::isProtected);
        Map<String, List<Task>> byGroup = seen.tasksByGroup(cluster.clusterName());
        for (Service service : services) {
          List<Task> own = byGroup.getOrDefault(service.group(), List.of());
          ReconcileLoop.attempt(
              "service",
              service.serviceName(),
              () -> new Pass(facts, service, own, situation).run(shares));
        }
      }
    }
    ServiceRecords.deleteOrphans(store, seen);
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

    private Pass(TaskFacts facts, Service service, List<Task> own, Situation situation) {
      this.facts = facts;
      this.seen = facts.seen();
      this.managed = ServiceRecords.joined(seen, service);
      this.own = own;
      this.situation = situation;
      this.events = new ServiceEvents(store, clock, managed);
      this.steps = new ServiceSteps(events);
      this.traffic = new Traffic(managed, seen.targets(service), pace.draining(), facts::isOnHost);
    }

    /** A change of the deployment ends the pass, so that no task starts after it has failed. */
    private void run(Shares shares) {
      Service service = managed.service();
      List<Task> served = traffic.asServed(own);
      if (!service.isActive()) {
        ServicePlan plan = ServicePlanner.end(served, situation);
        carryOut(plan, shares);
        steps.settle(own, plan);
        return;
      } else if (!ServiceRecords.isStored(seen, managed)) {
        events.decide(managed, List.of());
        return;
      }
      ServiceDemand demand = ServiceDemand.ofAll(service, seen::definition);
      DeploymentMonitor monitor =
          new DeploymentMonitor(
              situation.health(), facts::version, arn -> seen.definition(arn).isPresent());
      Optional<Decision> failures = monitor.review(managed, served, desiredCount(demand));
      if (failures.isPresent()) {
        decide(failures.get());
        return;
      }
      ServicePlan plan =
          ServicePlanner.plan(
              managed,
              demand,
              served,
              task -> Needs.of(task, definition(task.taskDefinitionArn())),
              situation);
      carryOut(plan, shares);
      if (plan.state() == ServicePlan.State.CROWDED) {
        steps.crowded(demand, situation);
      }
      monitor.complete(managed, plan).ifPresentOrElse(this::decide, () -> steps.settle(own, plan));
    }

    private long desiredCount(ServiceDemand demand) {
      return managed.service().isDaemon()
          ? demand.daemonPlaces(situation.instances().values()).size()
          : managed.service().desiredCount();
    }

    private void decide(Decision decision) {
      events.decide(decision.service(), decision.events());
    }

    private void carryOut(ServicePlan plan, Shares shares) {
      TargetPlan targets = traffic.plan(own, plan.stops(), situation);
      int others = 0;
      for (Starts starts : plan.starts()) {
        steps.started(tasks.start(seen, managed, starts, others, shares));
        others += starts.count();
      }
      List<TargetPlan.Stop> stops = new ArrayList<>(targets.stops());
      stops.addAll(traffic.failed(new TargetChanges(events, ports).apply(targets)));
      steps.stop(stops, facts::isProtected);
    }

    /** A revision is not deleted while a service or a task uses it. */
    private TaskDefinition definition(String arn) {
      return seen.definition(arn).orElseThrow();
    }
  }

  @Override
  public void close() {
    loop.close();
    ports.close();
    store.close();
  }
}
