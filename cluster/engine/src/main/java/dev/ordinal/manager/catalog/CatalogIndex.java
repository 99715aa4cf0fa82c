package dev.ordinal.manager.catalog;

import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.Row;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain ClusterIndex indexes} of all clusters in step with a mirror. A transaction
 * costs as much as it changes, whatever the size of the cluster.
 */
final class CatalogIndex implements Consumer<MirrorEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogIndex.class);

  private static final KeyRange JOBS = KeyRange.prefix(Keys.ROOT.text() + "jobs/");

  private final Documents documents;
  private final RecentRankings rankings = new RecentRankings();
  private volatile Known known;

  /**
   * @param empty the mirror's view before the first event
   */
  CatalogIndex(Documents documents, Mirror.View empty) {
    this.documents = documents;
    this.known = new Known(empty, TreePMap.empty(), Touched.all(0), 0);
  }

  /** A view, its indexes, and what the event that led to it changed. */
  private record Known(
      Mirror.View view, TreePMap<String, ClusterIndex> clusters, Touched touched, long jobs) {}

  /** The state up to the last event. */
  IndexedCatalog catalog() {
    return catalog(known.view());
  }

  /**
   * A state that includes {@code heard}, whose events were all handled here. Its order ID may be
   * higher than that of the last event if nothing changed in between.
   */
  IndexedCatalog catalog(Mirror.View heard) {
    Known now = known;
    boolean isNewer = now.view().order().isBefore(heard.order());
    return new IndexedCatalog(isNewer ? heard : now.view(), documents, now.clusters());
  }

  long jobs() {
    return known.jobs();
  }

  /** What the last event changed. */
  Touched touched() {
    return known.touched();
  }

  @Override
  public void accept(MirrorEvent event) {
    known =
        switch (event) {
          case MirrorEvent.Loaded(Mirror.View view) -> loaded(view);
          case MirrorEvent.Changed(Mirror.View view, var _, List<Change> changes) ->
              changedOrLoaded(view, changes);
        };
  }

  private Known loaded(Mirror.View view) {
    IndexUpdate update = update(TreePMap.empty(), _ -> Optional.empty(), view);
    for (Keys kind : List.of(Keys.INSTANCES, Keys.TASKS, Keys.RESERVATIONS)) {
      view.scan(kind.under()).forEach(row -> update.changed(row.key(), row));
    }
    return new Known(
        view, update.finish(), Touched.all(view.order().value()), view.scan(JOBS).count());
  }

  /** Later changes build on this one, so it must never be skipped. */
  private Known changedOrLoaded(Mirror.View view, List<Change> changes) {
    try {
      return changed(view, changes);
    } catch (RuntimeException failure) {
      LOG.atWarn().setCause(failure).log("a change could not be indexed; indexing all rows again");
      return loaded(view);
    }
  }

  private Known changed(Mirror.View view, List<Change> changes) {
    IndexUpdate update = update(known.clusters(), known.view()::get, view);
    long jobs = known.jobs();
    for (Change change : changes) {
      if (JOBS.contains(change.key())) {
        jobs += (change.isDeletion() ? 0 : 1) - (known.view().get(change.key()).isEmpty() ? 0 : 1);
      }
      update.changed(change.key(), change.row());
    }
    Known next = new Known(view, update.finish(), update.touched(), jobs);
    changes.stream().filter(Change::isDeletion).map(Change::key).forEach(documents::forget);
    return next;
  }

  private IndexUpdate update(
      TreePMap<String, ClusterIndex> clusters,
      Function<Key, Optional<Row>> before,
      Mirror.View after) {
    return new IndexUpdate(clusters, before, new Catalog(after, documents), rankings);
  }
}
