package dev.ordinal.services;

import dev.ordinal.engine.Engine;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.services.plan.Health;
import java.time.Duration;
import java.util.List;

/**
 * Starts and stops tasks until each service is as requested, and again when it changes. Any number
 * can run at the same time: they decide alike, and no task is started twice.
 */
public final class ServiceScheduler implements AutoCloseable {
  private final ClusterStore store;
  private final ServiceReconciler services;
  private final ReconcileLoop loop;

  private ServiceScheduler(ClusterStore store, Realm realm, Pace pace) {
    this.store = store;
    this.services = new ServiceReconciler(new Engine(store, realm), pace);
    this.loop = new ReconcileLoop(store, Service.SCHEDULER, null, services);
  }

  /**
   * Times that tasks are given.
   *
   * @param healthyAfter how long a task has to run before it counts as healthy
   * @param draining how long a task behind a load balancer may finish its requests, unless its
   *     service has its own time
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

  /** Begins on the mirror of {@code shared}, which it leaves open. */
  public static ServiceScheduler on(ClusterStore shared, Realm realm, Pace pace) {
    return new ServiceScheduler(shared.share(), realm, pace);
  }

  /** The local copy of all clusters, without asking the store. */
  public Catalog latest() {
    return store.latest();
  }

  @Override
  public void close() {
    loop.close();
    services.close();
    store.close();
  }
}
