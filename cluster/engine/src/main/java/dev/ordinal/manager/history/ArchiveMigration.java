package dev.ordinal.manager.history;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.catalog.ArchiveAware;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives the stopped tasks that an earlier release has left, before a mirror has to hold them. It
 * reads page by page, so any number fits. It may be interrupted, and several managers may run it.
 */
public final class ArchiveMigration {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveMigration.class);

  private static final int ATTEMPTS_MAX = 5;
  private static final int LEASE_SECONDS_MAX = 25;
  private static final int PAGE_ROWS = 4_000;
  private static final int PAGES_BETWEEN_REPORTS = 10;

  /** A mirror holds so many stopped tasks easily, and the {@link Archiver} moves them. */
  private static final int STOPPED_MAX = 20_000;

  private final OrdinalClient client;
  private final DirectStore store;
  private final Duration kept;

  /** Tasks that stopped more than {@code kept} ago are deleted instead. */
  public ArchiveMigration(OrdinalClient client, Duration kept) {
    this.client = client;
    this.store = new DirectStore(client);
    this.kept = kept;
  }

  /** A failure is only logged, because the manager may still have the memory to start. */
  public void run() {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      try {
        tooMany().ifPresent(this::migrate);
        return;
      } catch (OrdinalException | EcsException failure) {
        LOG.atWarn()
            .addKeyValue("attempt", attempt)
            .setCause(failure)
            .log("stopped tasks could not be archived");
      }
    }
  }

  /**
   * Returns the number of all tasks if too many have stopped. The start reports a missing store.
   */
  private Optional<Long> tooMany() {
    try {
      Snapshot now = client.snapshot();
      return Optional.of(now.count(Keys.TASKS.under()))
          .filter(
              tasks -> tasks > STOPPED_MAX && tasks - now.count(Keys.PLACED.under()) > STOPPED_MAX);
    } catch (OrdinalException unreachable) {
      return Optional.empty();
    }
  }

  private void migrate(long tasks) {
    if (!awaitSupport()) {
      LOG.atWarn()
          .addKeyValue("tasks", tasks)
          .log("loading all stopped tasks, because a manager of 0.4.0 still runs; upgrade it");
      return;
    }
    Catalog first = store.current();
    Moment now = first.documents().now();
    RecentEnds recent = new RecentEnds(ArchiveAware.groups(first), now);
    long bytesMax = ArchiveLimit.of(first).effectiveBytes(client);
    KeyRange rest = Keys.TASKS.under();
    for (long page = 0; ; page++) {
      if (page % PAGES_BETWEEN_REPORTS == 0) {
        LOG.atWarn()
            .addKeyValue("done", page * PAGE_ROWS)
            .addKeyValue("tasks", tasks)
            .log("archiving stopped tasks before the start");
      }
      List<Row> rows = client.snapshot().scan(rest).limit(PAGE_ROWS).toList();
      if (rows.isEmpty()) {
        return;
      }
      remove(
          rows.stream()
              .flatMap(row -> EndedTask.of(first, row).flatMap(recent::offer).stream())
              .toList(),
          now.millis() - kept.toMillis());
      EarlyDeletion.shrink(store, bytesMax);
      rest = new KeyRange(Key.of(rows.getLast().key().text() + "\0"), rest.end());
    }
  }

  /**
   * A manager of 0.4.0 that was just killed is listed until its lease ends. Recorded versions do
   * not count, because this manager has yet to replace its own.
   */
  private boolean awaitSupport() {
    try {
      for (int second = 0; second < LEASE_SECONDS_MAX; second++) {
        if (Versions.levelOfRunning(store.current()).includes(ClusterLevel.V0_5)) {
          return true;
        }
        client.host().sleep(Duration.ofSeconds(1));
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private void remove(List<EndedTask> tasks, long expiredUntil) {
    TaskRemoval removal = new TaskRemoval(store);
    removal.delete(tasks.stream().filter(task -> task.endMillis() < expiredUntil).toList());
    try {
      removal.archive(tasks.stream().filter(task -> task.endMillis() >= expiredUntil).toList());
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
      LOG.atWarn().log("the store is too full to archive; lower --keep-stopped, or free space");
    }
  }
}
