package dev.ordinal.console.past;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Change;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Timeline;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogRows;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.TaskSummarizer;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An index of the clusters' past, with which a distant moment costs about as much as a near one. It
 * records what each transaction replaces, and {@link #maintain} extends that back to the store's
 * floor. At its limit it drops the oldest moments. Thread-safe.
 *
 * @param <T> what it keeps of an earlier version of a task; about 150 bytes
 */
public final class HistoryIndex<T> {
  /** The limit of the cache of earlier rows, such as those of services. */
  private static final int CACHE_BYTES = 16 << 20;

  private static final int CACHED_ROW_BYTES = 300;

  /** A full index is freed in this many steps, because the mirror and all readers wait for each. */
  private static final int TRIM_STEPS = 100;

  private static final KeyRange INDEXED = KeyRange.prefix(Keys.ROOT);
  private static final List<Key> INDEXED_EDGES =
      List.of(
          Keys.ROOT,
          ArchiveKeys.ROOT,
          Objects.requireNonNull(KeyRange.prefix(ArchiveKeys.ROOT).end()),
          Objects.requireNonNull(INDEXED.end()));

  private final OrdinalClient client;
  private final ClusterStore store;
  private final TaskSummarizer<T> summarizer;
  private final long bytesMax;

  /** Covers the same moments as the log. */
  private final KeyLifetimes lifetimes = new KeyLifetimes();

  /** The state after the newest transaction of the log. */
  private Catalog latest;

  private UndoLog<T> log = UndoLog.startingAt(Long.MAX_VALUE);
  private Cache<Map.Entry<Key, OrderId>, Row> rows = newCache();

  private long floor;

  /** Null once it has reached the floor or the limit. */
  private @Nullable Backfill<T> backfill;

  /**
   * What the index covers.
   *
   * @param oldest the order ID of its oldest moment
   * @param growing whether it is still being extended to older ones
   * @param bytes an estimate of the heap that its past takes; the present keys do not count
   */
  public record Coverage(long oldest, boolean growing, long bytes, long bytesMax) {}

  /** Starts an index that takes about {@code bytesMax} of heap at most. */
  public static <T> HistoryIndex<T> start(
      OrdinalClient client, ClusterStore store, TaskSummarizer<T> summarizer, long bytesMax) {
    HistoryIndex<T> history = new HistoryIndex<>(client, store, summarizer, bytesMax);
    store.listenToRows(history::record);
    return history;
  }

  private HistoryIndex(
      OrdinalClient client, ClusterStore store, TaskSummarizer<T> summarizer, long bytesMax) {
    if (bytesMax < 0) {
      throw new IllegalArgumentException("the limit must be 0 bytes or more, not " + bytesMax);
    }
    this.client = client;
    this.store = store;
    this.summarizer = summarizer;
    this.bytesMax = bytesMax;
    this.latest = store.latest();
  }

  private static Cache<Map.Entry<Key, OrderId>, Row> newCache() {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(CACHE_BYTES)
        .<Map.Entry<Key, OrderId>, Row>weigher((_, row) ->
            CACHED_ROW_BYTES + (row.content() instanceof Value value ? value.size() : 0))
        .build();
  }

  /** Records an event that the {@link ClusterStore} has handled. */
  synchronized void record(MirrorEvent event) {
    Catalog before = latest;
    latest = store.latest();
    UndoLog<T> earlier = log;
    log = UndoLog.startingAt(latest.order()); // So a failure below leaves no gap.
    if (event instanceof MirrorEvent.Changed(_, _, List<Change> changes)) {
      lifetimes.append(latest.order(), changes);
      UndoRecord<T> undo =
          UndoRecord.of(latest.order(), changes, before, CatalogRows.of(before)::get, summarizer);
      keep(earlier.with(undo));
    } else {
      // The mirror has missed transactions, or the store has another history.
      lifetimes.reset(CatalogRows.of(latest).scan(INDEXED).map(Row::key));
      restart();
    }
  }

  private synchronized void keep(UndoLog<T> next) {
    log = next.within(bytesMax);
    lifetimes.dropBefore(log.oldest());
  }

  private synchronized void restart() {
    keep(UndoLog.startingAt(latest.order()));
    rows = newCache();
    floor = 0;
    backfill = new Backfill<>(client, summarizer, latest);
  }

  /** The history of the store that it indexes. */
  public synchronized HistoryId historyId() {
    return CatalogRows.of(latest).history();
  }

  /** The floor of the store, as {@link #maintain} last saw it. */
  public synchronized long floor() {
    return floor;
  }

  public synchronized Coverage coverage() {
    return new Coverage(oldest(), backfill != null, log.bytes(), bytesMax);
  }

  private synchronized long oldest() {
    return Math.max(log.oldest(), floor);
  }

  /**
   * The state at {@code order}; empty if the index does not cover it. This does not check whether
   * the store still retains it.
   *
   * @param present a later state of the local copy
   */
  public synchronized Optional<PastCatalog<T>> at(long order, Catalog present) {
    if (!covers(CatalogRows.of(present).history(), order)
        || order > present.order()
        || present.order() > latest.order()) {
      return Optional.empty();
    }
    RewoundView view =
        new RewoundView(client, CatalogRows.of(present), OrderId.of(order), log.versions(), rows);
    ReplacedTasks<T> tasks = log.tasks();
    return Optional.of(
        new PastCatalog<>(
            view, present, log.instances(), cluster -> tasks.at(cluster, order, present.order())));
  }

  /**
   * Reads the state at any order ID from a snapshot of the store. The time depends on the size of
   * the clusters, and not on the distance.
   *
   * @throws OrdinalException if the store does not retain it, or does not answer
   */
  public PastCatalog<T> read(long order, Catalog present) {
    ReadView mirrored = CatalogRows.of(present);
    ReadView view =
        new CachedSnapshot(
            PastReads.snapshot(client, mirrored.history(), OrderId.of(order)), mirrored);
    Catalog stored = new CatalogRows(view, present);
    Catalog instances =
        CatalogRows.indexed(stored, view, view.scan(Keys.INSTANCES.under()).map(Row::key));
    return new PastCatalog<>(
        view,
        instances,
        VersionChains.empty(),
        cluster -> summarizer.replaced(stored, present, cluster));
  }

  private synchronized boolean covers(HistoryId history, long order) {
    return history.equals(historyId()) && oldest() <= order && order <= latest.order();
  }

  /**
   * The first key of a range in a snapshot of the store.
   *
   * @param stored finds it in a part of the range that the index does not cover
   */
  public Optional<Key> firstKey(
      ReadView snapshot, KeyRange range, Function<KeyRange, Optional<Key>> stored) {
    for (Key edge : INDEXED_EDGES) {
      if (range.contains(edge) && !range.start().equals(edge)) {
        return firstKey(snapshot, new KeyRange(range.start(), edge), stored)
            .or(() -> firstKey(snapshot, new KeyRange(edge, range.end()), stored));
      }
    }
    if (INDEXED.contains(range.start()) && !range.start().startsWith(ArchiveKeys.ROOT)) {
      HistoryId history = snapshot.history(); // It may ask the store, so it is outside the lock.
      long order = snapshot.order().value();
      synchronized (this) {
        if (covers(history, order)) {
          return lifetimes.first(range, order);
        }
      }
    }
    return stored.apply(range);
  }

  /**
   * Frees one batch of the moments below the store's floor, or indexes one batch of older
   * transactions if the index is still growing. For one thread.
   *
   * @return whether more work may be left
   * @throws OrdinalException if the store does not answer; the next call goes on
   * @throws EcsException if it was restored meanwhile
   */
  public boolean maintain() {
    Timeline.Span retained = client.timeline().retained();
    Backfill<T> work = trim(retained);
    if (work != null) {
      long from = work.position();
      extend(work, from, work.next(retained.oldest().order().value()));
    }
    return work != null || hasMoreToFree(retained.history());
  }

  private synchronized boolean hasMoreToFree(HistoryId ofStore) {
    return ofStore.equals(historyId()) && log.oldest() < floor;
  }

  /** Returns the backfill if it has more to do. */
  private synchronized @Nullable Backfill<T> trim(Timeline.Span retained) {
    if (!retained.history().equals(historyId())) {
      return null;
    }
    floor = retained.oldest().order().value();
    keep(log.since(floor, bytesMax / TRIM_STEPS));
    if (backfill != null && (log.oldest() <= floor || log.oldest() != backfill.position())) {
      backfill = null;
    }
    return backfill;
  }

  /** A reload or the limit may have moved the start of the log away from the batch. */
  private synchronized void extend(Backfill<T> work, long from, Backfill.Step<T> step) {
    if (work.equals(backfill) && log.oldest() == from) {
      step.transactions().forEach(each -> lifetimes.prepend(each.order().value(), each.changes()));
      keep(log.backTo(work.position(), step.undone()));
    }
  }
}
