package dev.ordinal.manager;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a job scheduler in a manager, from the first job or schedule on. */
final class SchedulerOnDemand implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SchedulerOnDemand.class);

  private final CompletableFuture<Boolean> isNeeded = new CompletableFuture<>();
  private final CompletableFuture<Optional<BatchScheduler>> scheduler;

  SchedulerOnDemand(ClusterStore store, Realm realm) {
    this.scheduler =
        isNeeded.thenApplyAsync(needed -> needed ? start(store, realm) : Optional.empty());
    store.listen(() -> look(store));
    look(store);
  }

  private void look(ClusterStore store) {
    if (!isNeeded.isDone() && hasDemand(store.latest())) {
      isNeeded.complete(true);
    }
  }

  private static boolean hasDemand(Catalog seen) {
    return Stream.of(Job.SHELF, Schedule.SHELF)
        .anyMatch(shelf -> shelf.names(seen, "").findAny().isPresent());
  }

  private static Optional<BatchScheduler> start(ClusterStore store, Realm realm) {
    try {
      return Optional.of(BatchScheduler.on(store, realm));
    } catch (RuntimeException failure) {
      LOG.atError().setCause(failure).log("no job scheduler starts here; use 'ordinal batch run'");
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    isNeeded.complete(false);
    scheduler.join().ifPresent(BatchScheduler::close);
  }
}
