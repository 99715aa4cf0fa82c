package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import java.util.List;

/**
 * Runs jobs to completion. Any number of schedulers can run at the same time: the start of tasks
 * and the job's record of it are one transaction, which only one scheduler can commit.
 */
public final class BatchScheduler implements AutoCloseable {
  private final ClusterStore store;
  private final ReconcileLoop loop;

  private BatchScheduler(ClusterStore store, Realm realm) {
    this.store = store;
    this.loop =
        new ReconcileLoop(store, Job.SCHEDULER, null, new JobReconciler(new Engine(store, realm)));
  }

  /**
   * Begins.
   *
   * @param addresses replicas of the store, host:port
   * @throws RuntimeException if the store does not answer
   */
  public static BatchScheduler start(List<String> addresses, Realm realm) {
    return new BatchScheduler(ClusterStore.connectScheduler(addresses, "batch-scheduler"), realm);
  }

  /** Begins on the mirror of {@code shared}, which it leaves open. */
  public static BatchScheduler on(ClusterStore shared, Realm realm) {
    return new BatchScheduler(shared.share(), realm);
  }

  /** Stops after the current pass. Tasks keep running. */
  @Override
  public void close() {
    loop.close();
    store.close();
  }
}
