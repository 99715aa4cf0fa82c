package dev.ordinal.server.rpc.subscribe;

import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.pools.PoolTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one selection of keys. They share one subscription and one table, so each record
 * is read once. Guarded by the lock of the {@link PoolFeed}, which lends the subscription to the
 * loader for each page of the initial state.
 */
final class PoolAudience implements AutoCloseable {
  /** The most batches of records in one round, so that a backlog does not stall other audiences. */
  private static final int BATCHES_MAX = 4;

  /** Other watches wait while a page of the first state is built: about 1,000 pools. */
  private static final long PAGE_BYTES = 384 << 10;

  /** What an audience counts even without pools. It bounds their number, and so a round. */
  private static final long OWN_BYTES = 16 << 10;

  /** An event loop may also run consensus, so it builds only the updates within these bounds. */
  private static final int QUICK_POOLS_MAX = 16_384;

  private static final int QUICK_RECORDS_MAX = 512;

  private final StoreApi store;
  private final long history;
  private final Subscription subscription;
  private final Executor loader;
  private final Runnable wake;
  private final PoolTable table = new PoolTable(PAGE_BYTES);
  private final List<PoolWatcher> watchers = new ArrayList<>();

  /** The page that the loader is reading. */
  private @Nullable CompletableFuture<@Nullable FeedEvent> page;

  /** {@code wake} asks for another round, and {@code onCommit} reports new records. */
  PoolAudience(
      StoreApi store, Selection selection, Executor loader, Runnable wake, Runnable onCommit) {
    this.store = store;
    this.history = store.head().history();
    this.subscription = store.subscribe(selection, OptionalLong.empty(), onCommit);
    this.loader = loader;
    this.wake = wake;
  }

  void add(PoolWatcher watcher) {
    watchers.add(watcher);
  }

  List<PoolWatcher> watchers() {
    return watchers;
  }

  long bytes() {
    return OWN_BYTES + table.bytes();
  }

  void removeCancelled() {
    watchers.removeIf(watcher -> {
      boolean isCancelled = watcher.isCancelled();
      if (isCancelled) {
        watcher.close();
      }
      return isCancelled;
    });
  }

  /** Brings the table up to date, as far as one round may. */
  void read(PoolRound round) {
    boolean isWanted = round.readsAll();
    for (PoolWatcher watcher : watchers) {
      noteAnswer(watcher);
      isWanted |= watcher.isOwed() || round.admitsDelayed(watcher.dueNanos());
    }
    if (isLoading()) {
      load(round);
      return;
    }
    if (!isWanted) {
      round.hasSkipped(); // So idle watches of other keys do not delay a scheduler's update.
      return;
    }
    for (int batches = 0; batches < BATCHES_MAX && !watchers.isEmpty(); batches++) {
      FeedEvent event = subscription.next();
      if (event == null) {
        return;
      }
      take(event);
      round.hasRead();
    }
    round.repeatAt(round.nowNanos());
  }

  private void noteAnswer(PoolWatcher watcher) {
    if (watcher.takeAnswered()) {
      watcher.owe(store.head().order().order());
    }
  }

  /**
   * Sends {@code watcher} the update that it is owed, if that is little work, from memory. Returns
   * false if a round must do it.
   */
  boolean serveQuickly(PoolWatcher watcher) {
    if (isLoading() || !watcher.position().isLoaded() || watcher.isCancelled()) {
      return false;
    }
    noteAnswer(watcher);
    if (table.size() > QUICK_POOLS_MAX
        || watcher.wantedOrder() - watcher.position().order() > QUICK_RECORDS_MAX) {
      return !watcher.isOwed();
    }
    if (watcher.isOwed() && table.order() < watcher.wantedOrder() && subscription.isInMemory()) {
      take(subscription.next());
    }
    if (watcher.isOwed()
        && !watcher.isClosed()
        && table.order() >= watcher.wantedOrder()
        && watcher.canReceive()) {
      watcher.send(history, table.stepFrom(watcher.position()), System.nanoTime());
    }
    return !watcher.isOwed();
  }

  private boolean isLoading() {
    return page != null || subscription.isLoading();
  }

  private void load(PoolRound round) {
    if (page == null) {
      page = CompletableFuture.supplyAsync(subscription::next, loader);
      var _ = page.whenComplete((_, _) -> wake.run());
    } else if (page.isDone()) {
      try {
        take(page.join());
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
      page = null;
      round.repeatAt(round.nowNanos());
    }
  }

  private void take(@Nullable FeedEvent event) {
    if (event != null && !table.take(event)) {
      watchers.forEach(each -> each.interrupt("the next records are no longer retained"));
      close();
    }
  }

  /** Sends each watch the update that is due. Those at the same position share it. */
  void serve(PoolRound round) {
    if (isLoading()) {
      return;
    }
    Map<PoolTable.Position, PoolTable.Step> steps = new HashMap<>();
    for (PoolWatcher watcher : watchers) {
      boolean isOwed = watcher.isOwed();
      if (!isOwed && !round.admitsDelayed(watcher.dueNanos())) {
        continue;
      }
      if (table.order() < watcher.wantedOrder()) {
        round.awaitCommit();
      } else if (watcher.canReceive()) {
        PoolTable.Step step = steps.computeIfAbsent(watcher.position(), table::stepFrom);
        watcher.send(history, step, round.nowNanos());
        round.hasSent(isOwed);
        round.repeatAt(watcher.isOwed() ? round.nowNanos() : watcher.dueNanos());
      }
    }
  }

  /** Forgets the watchers, and does not end their calls. */
  @Override
  public void close() {
    watchers.forEach(PoolWatcher::close);
    watchers.clear();
    subscription.close();
  }
}
