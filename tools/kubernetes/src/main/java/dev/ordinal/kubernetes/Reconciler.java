package dev.ordinal.kubernetes;

import com.google.common.collect.Iterables;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.metrics.WebhookMetrics;
import dev.ordinal.kubernetes.plan.Correction;
import dev.ordinal.kubernetes.plan.Ledger;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Timeline;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits {@link Correction}s wherever the two caches disagree. At the start, and after an outage
 * of the store or of Kubernetes, pods may have passed unchecked that no cache has yet. It then
 * compares everything before it is ready. Every copy does all of this, so there is no leader.
 */
final class Reconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
  private static final int THREADS = 8;
  private static final int COMMITS_AT_ONCE = 256;

  private final Cluster cluster;
  private final Store store;
  private final Duration hold;
  private final Supplier<Optional<String>> fence;
  private final Runnable countCorrection;
  private final Runnable countFailure;
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          THREADS,
          Thread.ofPlatform().name("reconciler-", 1).factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Each subject waits at most once. */
  private final Set<Subject> queued = ConcurrentHashMap.newKeySet();

  /** Only {@link #tick} uses these two fields. */
  private long sweptNanos = System.nanoTime();

  private Timeline timeline;

  private volatile Moment lapsed = Moment.NONE;
  private volatile boolean hasComparedAll;
  private volatile boolean reachesStore = true;

  /** Whether the store has been out of reach since the last complete comparison. */
  private volatile boolean hasLostStore;

  /** When the last complete comparison began. */
  private volatile long comparedNanos;

  private volatile String activity = "starting";

  /**
   * @param hold how long an admitted request may take
   * @param fence why another store may still admit requests, if one may
   */
  Reconciler(
      Cluster cluster,
      Store store,
      Duration hold,
      WebhookMetrics metrics,
      Supplier<Optional<String>> fence) {
    this.fence = fence;
    this.timeline = new Timeline(hold, List.of());
    this.cluster = cluster;
    this.store = store;
    this.hold = hold;
    this.countCorrection = metrics.counter("corrections", "Corrections of pods and nodes");
    this.countFailure = metrics.counter("failures", "Corrections that failed and are repeated");
    metrics.gauge("queued", "Pods and nodes that wait for a correction", queued::size);
  }

  void start() {
    store.follow(this::check);
    cluster.follow(this::check);
    var _ = threads.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
  }

  /** Corrections go on during a repeated comparison, which misses pods that are bound meanwhile. */
  private boolean mayCorrect() {
    return hasComparedAll && reachesStore && store.cached().isReady();
  }

  private boolean isReady() {
    return mayCorrect() && !hasLostStore && !cluster.wasTroubledAfter(comparedNanos);
  }

  /** Why the store cannot be relied on at present. */
  Optional<String> problem() {
    return isReady() ? Optional.empty() : Optional.of(activity);
  }

  Correction correction(Ledger ledger) {
    return new Correction(ledger, lapsed);
  }

  private void tick() {
    try {
      Moment moment = store.cached().moment();
      long now = System.nanoTime();
      timeline = timeline.with(moment, now);
      lapsed = timeline.lapsed(now);
      checkStore();
      if (!isReady()) {
        becomeReady();
      } else if (now - sweptNanos >= hold.toNanos() / 4) {
        sweep();
      }
    } catch (RuntimeException e) {
      // While it starts, it has nothing to correct yet.
      if (hasComparedAll) {
        countFailure.run();
      }
      report(Complaint.words(e));
    }
  }

  /** A copy that has lost the store must leave the reviews to the others. */
  private void checkStore() {
    try {
      store.reconnectIfReplaced();
      Ledger _ = store.current();
      reachesStore = true;
    } catch (RuntimeException e) {
      reachesStore = false;
      hasLostStore = true;
      throw e;
    }
  }

  private void report(String now) {
    if (!now.equals(activity)) {
      activity = now;
      LOG.info(now);
    }
  }

  private void becomeReady() {
    Ledger ledger = store.current();
    if (fence.get().isPresent()) {
      // The hold of a new epoch must begin after the last admission of the earlier store.
      report("waiting until it may use the store");
    } else if (cluster.problem().isPresent() || ledger.cluster().isEmpty()) {
      report("waiting for Kubernetes");
    } else if (!ledger.isOwn()) {
      takePrefix(ledger);
    } else if (!ledger.hasEpoch()) {
      commitUnlessOutdated(ledger.beginEpoch(UUID.randomUUID().toString()));
    } else if (!ledger.isReady() && !ledger.isFillingSince(lapsed)) {
      // The charges of requests that are still under way may have been lost.
      report(
          "the store is new or has lost data; waiting %d s for earlier requests to end"
              .formatted(hold.toSeconds()));
    } else {
      report("comparing the store with the nodes and pods of Kubernetes");
      long began = System.nanoTime();
      cluster.reflectors().forEach(this::correctAll);
      if (!ledger.isReady()) {
        commitUnlessOutdated(ledger.markReady());
      }
      if (store.current().isReady()) {
        comparedNanos = began;
        hasLostStore = false;
        hasComparedAll = true;
      }
      if (isReady()) {
        LOG.info("ready");
        activity = "the store may have missed changes of Kubernetes";
        sweep();
      }
    }
  }

  /** Two clusters would delete each other's charges as those of pods that do not exist. */
  private void takePrefix(Ledger ledger) {
    hasLostStore = true;
    if (ledger.owner().isEmpty()) {
      commitUnlessOutdated(ledger.take());
      return;
    }
    report(
        ("the prefix %s belongs to the Kubernetes cluster %s, and this is %s; choose another"
                + " prefix, or delete the key %s if that cluster is gone")
            .formatted(
                ledger.prefix(),
                ledger.owner().orElseThrow(),
                ledger.cluster(),
                ledger.ownerKey().text()));
  }

  private void correctAll(Reflector<?> kind) {
    Correction correction = correction(store.current());
    Map<Subject, Observation> all = kind.readAll();
    correction
        .ledger()
        .subjects()
        .filter(kind.kind()::isInstance)
        .forEach(subject -> all.putIfAbsent(subject, new Missing(subject)));
    boolean _ = correctAll(correction, all.values());
  }

  /** Returns whether the ledger of {@code correction} is outdated now. */
  boolean correctAll(Correction correction, Collection<Observation> readAfterwards) {
    boolean hasChanged = false;
    for (List<Observation> part : Iterables.partition(readAfterwards, COMMITS_AT_ONCE)) {
      Map<Observation, CompletableFuture<Outcome>> commits = new LinkedHashMap<>();
      for (Observation seen : part) {
        correction.transaction(seen).ifPresent(change -> commits.put(seen, store.commit(change)));
      }
      for (Map.Entry<Observation, CompletableFuture<Outcome>> each : commits.entrySet()) {
        Outcome outcome = each.getValue().join();
        boolean isDone = isDone(each.getKey().subject(), outcome);
        hasChanged |= outcome.isCommitted() || !isDone;
        if (!isDone) {
          correct(each.getKey());
        }
      }
    }
    return hasChanged;
  }

  /** Finds lapsed charges, and repeats corrections that failed. */
  private void sweep() {
    sweptNanos = System.nanoTime();
    Ledger ledger = store.cached();
    Stream.concat(
            cluster.cachedSubjects(),
            ledger.subjects().filter(subject -> cluster.cached(subject) instanceof Missing))
        .filter(subject -> differs(ledger, cluster.cached(subject)))
        .forEach(this::check);
  }

  private void check(Subject subject) {
    if (mayCorrect() && differs(store.cached(), cluster.cached(subject)) && queued.add(subject)) {
      threads.execute(() -> {
        queued.remove(subject);
        try {
          correct(cluster.cached(subject));
        } catch (RuntimeException e) {
          countFailure.run();
          LOG.warn("cannot correct {} for now: {}", subject, Complaint.words(e));
        }
      });
    }
  }

  private boolean differs(Ledger ledger, Observation hint) {
    return correction(ledger).transaction(hint).isPresent();
  }

  /** Unless the store agrees with {@code hint}, reads its subject and corrects the store. */
  private void correct(Observation hint) {
    if (differs(store.current(), hint)) {
      correct(hint.subject());
    }
  }

  /** Reads an object from the API server, and corrects the store. */
  private void correct(Subject subject) {
    for (int attempt = 0; attempt < Store.ATTEMPTS_MAX; attempt++) {
      Correction correction = correction(attempt == 0 ? store.cached() : store.current());
      Optional<Transaction> change = correction.transaction(cluster.read(subject));
      if (change.isEmpty() || isDone(subject, store.commit(change.get()).join())) {
        return;
      }
    }
    throw new IllegalStateException("the rows of %s keep changing".formatted(subject));
  }

  /** One pool that cannot take another dimension must not keep the copy from becoming ready. */
  private boolean isDone(Subject subject, Outcome outcome) {
    Optional<PoolRefusal> tooLarge =
        outcome.poolRefusal(0).filter(why -> why.problem() == PoolRefusal.Problem.TOO_LARGE);
    if (tooLarge.isPresent()) {
      countFailure.run();
      LOG.warn("cannot record {}: {}", subject, tooLarge.get());
    } else if (outcome.isCommitted()) {
      countCorrection.run();
    }
    return tooLarge.isPresent() || !Store.isOutdated(outcome);
  }

  /** Another copy may have changed the state first, which the next tick sees. */
  private void commitUnlessOutdated(Transaction transaction) {
    boolean _ = Store.isOutdated(store.commit(transaction).join());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
