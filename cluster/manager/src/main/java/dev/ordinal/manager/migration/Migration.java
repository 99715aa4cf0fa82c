package dev.ordinal.manager.migration;

import com.google.common.collect.Iterators;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.history.StoppedBacklog;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates the rows of any release. A row records that this is done, for one history of the store,
 * so the migration runs again after a restore. Rows that managers of {@link ClusterLevel#V0_9} use
 * are deleted only when the cluster has left that level.
 *
 * <p>Every step can be repeated, so a migration may be interrupted, and several managers may run it
 * at once. It needs no mirror.
 */
public final class Migration {
  private static final Logger LOG = LoggerFactory.getLogger(Migration.class);
  private static final Shelf<Done> SHELF = new Shelf<>("migration", Done.class);
  private static final String LAST = "last";
  private static final Shelf<Boolean> ARCHIVE_AWARE = new Shelf<>("archive-aware", Boolean.class);
  private static final int ATTEMPTS_MAX = 5;
  private static final int DELETIONS_MAX = 1_000;

  /** A manager that was killed, or is listed in a restored backup, stays until its lease ends. */
  private static final Duration LISTED_MAX = Duration.ofSeconds(40);

  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);

  private final DirectStore store;
  private final Duration stoppedKept;

  /**
   * @param level the number of the cluster's level at that time
   */
  record Done(String history, String level) {
    boolean isOf(Catalog seen) {
      return history.equals(seen.view().history().toString());
    }

    boolean includes(ClusterLevel other) {
      return ClusterLevel.of(level).filter(own -> own.includes(other)).isPresent();
    }
  }

  /** Tasks that stopped more than {@code stoppedKept} ago are deleted instead of archived. */
  public Migration(OrdinalClient client, Duration stoppedKept) {
    this.store = new DirectStore(client);
    this.stoppedKept = stoppedKept;
  }

  /**
   * Migrates before a manager loads its mirror. Steps that keep failing are only logged, because a
   * running manager tries again.
   *
   * @return false if the store did not answer. The start waits for it, and must then call this
   *     again
   * @throws EcsException if a manager runs that is too old to run beside this one
   */
  public boolean beforeStart() {
    Optional<ManagerVersion> old;
    try {
      old = awaitSupport();
    } catch (OrdinalException | EcsException _) {
      return false;
    }
    if (old.isPresent()) {
      throw EcsException.client("%s", old.get().upgradePath());
    }
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      try {
        runIfDue(store.current());
        break;
      } catch (OrdinalException | EcsException failure) {
        LOG.atWarn()
            .addKeyValue("attempt", attempt)
            .setCause(failure)
            .log("the rows could not be migrated");
      }
    }
    return true;
  }

  /** Returns a manager that is too old, if it outlasts its lease. */
  private Optional<ManagerVersion> awaitSupport() {
    Optional<ManagerVersion> old = Versions.unsupported(store.current());
    try {
      for (long left = LISTED_MAX.dividedBy(POLL_PAUSE); old.isPresent() && left > 0; left--) {
        store.client().host().sleep(POLL_PAUSE);
        old = Versions.unsupported(store.current());
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    return old;
  }

  /**
   * Takes the steps that {@code seen} does not record. Beside a manager that is too old, it only
   * logs an error.
   */
  public void runIfDue(Catalog seen) {
    Optional<ManagerVersion> old = Versions.unsupported(seen);
    if (old.isPresent()) {
      LOG.atError().log(old.get().upgradePath());
      return;
    }
    ClusterLevel level = Versions.level(seen);
    Optional<Done> done = seen.on(SHELF, LAST).filter(each -> each.isOf(seen));
    if (done.filter(each -> each.includes(level)).isPresent()) {
      return;
    }
    if (done.isEmpty()) {
      JobLimits.restore(store); // First, because a full store may stop the other steps.
      new StoppedBacklog(store.client(), stoppedKept).archive();
      VolumeUsers.record(store);
    }
    if (level.includes(ClusterLevel.V0_10)) {
      deleteAll(ARCHIVE_AWARE);
      deleteAll(JobLimits.SHELF);
    }
    Done now = new Done(seen.view().history().toString(), level.number());
    update(draft -> draft.put(SHELF, LAST, now));
  }

  /** A shelf may have more rows than one transaction can delete. */
  private void deleteAll(Shelf<?> shelf) {
    Iterator<List<Row>> pages =
        Iterators.partition(store.current().view().scan(shelf.range()).iterator(), DELETIONS_MAX);
    pages.forEachRemaining(
        rows -> update(draft -> rows.forEach(row -> draft.writes().delete(row.key()))));
  }

  private void update(Consumer<Draft> change) {
    boolean _ =
        store.change(draft -> {
          change.accept(draft);
          return true;
        });
  }
}
