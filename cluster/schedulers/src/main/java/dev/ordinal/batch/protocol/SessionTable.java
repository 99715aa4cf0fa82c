package dev.ordinal.batch.protocol;

import com.google.common.collect.Comparators;
import dev.ordinal.common.Host;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Holds the sessions of the custom schedulers that call one manager. Thread-safe. */
public final class SessionTable implements AutoCloseable {
  static final int SESSIONS_MAX = 100;

  /** The copies of one scheduler may have this many calls under way. */
  static final int CALLS_MAX = 16;

  static final int CALLS_A_SECOND = 200;
  static final int ITEMS_A_SECOND = 20_000;

  /** A session ends after this long without a call. A plan that takes longer is stale. */
  static final Duration IDLE_MAX = Duration.ofMinutes(15);

  private static final Duration TICK = Duration.ofSeconds(1);

  private final ClusterStore store;
  private final Host host;
  private final Realm realm;
  private final LiveUse use;
  private final Map<Touched.Name, Entry> entries = new LinkedHashMap<>();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /** A call uses a session, and may wait. */
  interface Call<T> {
    T on(SchedulerSession session) throws InterruptedException;
  }

  private final class Entry {
    final SchedulerSession session;
    final TokenBucket callRate = new TokenBucket(host::nanoTime, CALLS_A_SECOND, CALLS_A_SECOND);
    final TokenBucket itemRate = new TokenBucket(host::nanoTime, ITEMS_A_SECOND, ITEMS_A_SECOND);
    int calls;
    long usedNanos;

    Entry(Touched.Name name) {
      this.session =
          new SchedulerSession(
              store, realm, name.cluster(), name.name(), use, store.host()::nanoTime);
    }
  }

  public SessionTable(ClusterStore store, Realm realm, LiveUse use) {
    this.use = use;
    this.store = store;
    this.host = store.host();
    this.realm = realm;
  }

  /** Makes a call with this many items, after the delay that the scheduler's rates demand. */
  <T> T call(Touched.Name scheduler, int items, Call<T> call) throws InterruptedException {
    Entry entry = enter(scheduler);
    try {
      Duration delay =
          Comparators.max(
              entry.callRate.take(1), entry.itemRate.take(Math.min(items, PlanLimits.ITEMS_MAX)));
      if (!delay.isZero()) {
        host.sleep(delay);
      }
      return call.on(entry.session);
    } finally {
      leave(entry);
    }
  }

  private synchronized Entry enter(Touched.Name name) {
    if (closed.isDone()) {
      throw new EcsException(EcsException.Kind.SERVER, "This manager is shutting down.");
    } else if (!entries.containsKey(name) && entries.size() >= SESSIONS_MAX) {
      throw new EcsException(
          EcsException.Kind.SERVER,
          "A manager serves at most %d schedulers. End one, or use another manager.",
          SESSIONS_MAX);
    }
    Entry entry = entries.computeIfAbsent(name, this::open);
    if (entry.calls >= CALLS_MAX) {
      throw new EcsException(
          EcsException.Kind.SERVER,
          "Scheduler %s has %d calls under way, which is the limit. Run fewer copies.",
          name.name(),
          CALLS_MAX);
    }
    entry.calls++;
    return entry;
  }

  private Entry open(Touched.Name name) {
    Entry entry = new Entry(name);
    var _ =
        host.start(
            "scheduler " + name.name(), Thread.ofVirtual().factory(), () -> maintain(name, entry));
    return entry;
  }

  private synchronized void leave(Entry entry) {
    entry.calls--;
    entry.usedNanos = host.nanoTime();
  }

  private void maintain(Touched.Name name, Entry entry) {
    try {
      do {
        ReconcileLoop.attempt("scheduler", name.name(), entry.session::announce);
      } while (!host.await(closed, TICK) && !removeIfIdle(name, entry));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    entry.session.close();
  }

  private synchronized boolean removeIfIdle(Touched.Name name, Entry entry) {
    return entry.calls == 0
        && host.nanoTime() - entry.usedNanos > IDLE_MAX.toNanos()
        && entries.remove(name, entry);
  }

  boolean isClosed() {
    return closed.isDone();
  }

  public synchronized int size() {
    return entries.size();
  }

  /** Counts the jobs that their schedulers cannot see yet, because their states are full. */
  public synchronized int hiddenJobs() {
    return entries.values().stream().mapToInt(entry -> entry.session.hiddenJobs()).sum();
  }

  /** Ends the waiting calls. The sessions end in the background. */
  @Override
  public synchronized void close() {
    closed.complete(true);
    entries.values().forEach(entry -> entry.session.nextChange().complete(true));
  }
}
