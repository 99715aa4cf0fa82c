package dev.ordinal.manager.history;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives the stopped tasks of a store that had no archive, before a mirror has to hold them. It
 * reads page by page, so any number fits. It may be interrupted, and several managers may run it.
 */
public final class StoppedBacklog {
  private static final Logger LOG = LoggerFactory.getLogger(StoppedBacklog.class);

  private static final int PAGE_ROWS = 4_000;
  private static final int PAGES_BETWEEN_REPORTS = 10;

  /** A mirror holds this many stopped tasks easily, and the {@link Archiver} moves them. */
  private static final int STOPPED_MAX = 20_000;

  private final OrdinalClient client;
  private final DirectStore store;
  private final Duration kept;

  /** Tasks that stopped more than {@code kept} ago are deleted instead. */
  public StoppedBacklog(OrdinalClient client, Duration kept) {
    this.client = client;
    this.store = new DirectStore(client);
    this.kept = kept;
  }

  /** Does nothing unless too many tasks have stopped. */
  public void archive() {
    Snapshot now = client.snapshot();
    long tasks = now.count(Keys.TASKS.under());
    if (tasks > STOPPED_MAX && tasks - now.count(Keys.PLACED.under()) > STOPPED_MAX) {
      archiveAll(tasks);
    }
  }

  private void archiveAll(long tasks) {
    Catalog first = store.current();
    Moment now = first.documents().now();
    RecentEnds recent = new RecentEnds(now);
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
