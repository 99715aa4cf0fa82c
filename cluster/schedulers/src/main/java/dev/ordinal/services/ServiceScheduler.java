package dev.ordinal.services;

import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.ServicePlanner;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.services.plan.Traffic;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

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
    this.loop = new ReconcileLoop(store, "services", null, this::reconcile);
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
    Health health = new Health(new Moment(clock.millis()), pace.healthyAfter());
    for (Cluster cluster : seen.clusters()) {
      List<Service> services = seen.services(cluster.clusterName()).toList();
      if (!services.isEmpty()) {
        Situation situation =
            lost.situation(
                cluster.clusterName(), seen.instanceStates(cluster.clusterName()), health);
        Map<String, List<Task>> byGroup = seen.tasksByGroup(cluster.clusterName());
        for (Service service : services) {
          List<Task> own = byGroup.getOrDefault(service.group(), List.of());
          ReconcileLoop.attempt(
              "service",
              service.serviceName(),
              () -> reconcile(seen, service, own, situation, shares));
        }
      }
    }
  }

  private void reconcile(
      Catalog seen, Service service, List<Task> own, Situation situation, Shares shares) {
    Traffic traffic = new Traffic(service, seen.targets(service), pace.draining());
    ServicePlan plan =
        ServicePlanner.plan(
            service,
            ServiceDemand.of(service, definition(seen, service.taskDefinition())),
            traffic.asServed(own),
            task -> Needs.of(task, definition(seen, task.taskDefinitionArn())),
            situation);
    TargetPlan targets = traffic.plan(own, plan.stops(), situation);
    ServiceEvents events = new ServiceEvents(store, clock, service);
    int others = 0;
    for (Starts starts : plan.starts()) {
      events.started(tasks.start(seen, service, starts, others, shares));
      others += starts.count();
    }
    events.redirect(targets, ports.answering(targets.ready()));
    events.stop(targets.stops());
    events.settle(own, plan);
  }

  /** Revisions are never deleted. */
  private static TaskDefinition definition(Catalog seen, String arn) {
    return seen.definition(arn).orElseThrow();
  }

  @Override
  public void close() {
    loop.close();
    ports.close();
    store.close();
  }
}
