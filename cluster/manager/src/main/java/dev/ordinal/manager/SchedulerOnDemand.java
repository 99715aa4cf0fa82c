package dev.ordinal.manager;

import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.batch.ImageDefinitions;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.JobDefinition;
import dev.ordinal.manager.model.Realm;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job scheduler in a manager from the first job definition, schedule or job with an image
 * on. Callers without the store cannot start one.
 */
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
    return Stream.of(JobDefinition.SHELF, Schedule.SHELF)
            .anyMatch(shelf -> shelf.names(seen, "").findAny().isPresent())
        || seen.familiesFrom(ImageDefinitions.FAMILY)
            .limit(1)
            .anyMatch(family -> family.startsWith(ImageDefinitions.FAMILY));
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
