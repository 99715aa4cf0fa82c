package dev.ordinal.kubernetes;

import com.google.common.collect.Iterables;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolDiagnosis;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.metrics.WebhookMetrics;
import dev.ordinal.kubernetes.plan.Correction;
import dev.ordinal.kubernetes.plan.Ledger;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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
 * Commits {@link Correction}s: for everything at the start and after a loss of data, and otherwise
 * wherever the two caches disagree. Every copy does all of this, so there is no leader to elect.
 */
final class Reconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
  private static final int THREADS = 8;
  private static final int COMMITS_AT_ONCE = 256;

  private final Cluster cluster;
  private final Store store;
  private final Duration hold;
  private final Runnable countCorrection;
  private final Runnable countFailure;
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          THREADS,
          Thread.ofPlatform().name("reconciler-", 1).factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Each pod and node waits at most once. */
  private final Set<Subject> queued = ConcurrentHashMap.newKeySet();

  /** One for each second of the hold. Only {@link #tick} uses these two fields. */
  private final Deque<Sample> samples = new ArrayDeque<>();

  private long sweptNanos = System.nanoTime();
  private volatile Moment lapsed = Moment.NONE;
  private volatile boolean hasComparedAll;
  private volatile boolean reachesStore = true;
  private volatile String activity = "starting";

  private record Sample(Moment moment, long nanos) {}

  /** {@code hold} is how long an admitted request may take. */
  Reconciler(Cluster cluster, Store store, Duration hold, WebhookMetrics metrics) {
    this.cluster = cluster;
    this.store = store;
    this.hold = hold;
    this.countCorrection = metrics.counter("corrections", "Corrections of pods and nodes");
    this.countFailure = metrics.counter("failures", "Corrections that failed and are repeated");
    metrics.gauge("queued", "Pods and nodes that wait for a correction", queued::size);
    metrics.gauge("ready", "1 if this copy admits pods", () -> isReady() ? 1 : 0);
  }

  void start() {
    store.follow(this::check);
    cluster.follow(this::check);
    var _ = threads.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
  }

  boolean isReady() {
    return hasComparedAll && reachesStore && store.cached().isReady();
  }

  String whyNotReady() {
    return "Ordinal's webhook is not ready: " + activity;
  }

  private void tick() {
    try {
      samples.add(new Sample(store.cached().moment(), System.nanoTime()));
      long now = System.nanoTime();
      while (!samples.isEmpty() && now - samples.getFirst().nanos() >= hold.toNanos()) {
        lapsed = samples.removeFirst().moment();
      }
      checkStore();
      if (!isReady()) {
        becomeReady();
      } else if (now - sweptNanos >= hold.toNanos() / 4) {
        sweep();
      }
    } catch (RuntimeException e) {
      countFailure.run();
      report(Complaint.words(e));
    }
  }

  /** A copy that has lost the store must leave the reviews to the others. */
  private void checkStore() {
    boolean hasAnswered = false;
    try {
      store.reconnectIfReplaced();
      Ledger _ = store.current();
      hasAnswered = true;
    } finally {
      reachesStore = hasAnswered;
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
    if (!ledger.hasEpoch()) {
      commitUnlessOutdated(ledger.beginEpoch(UUID.randomUUID().toString()));
    } else if (!cluster.isLoaded()) {
      report(cluster.whyNotLoaded());
    } else if (!ledger.isReady() && !ledger.isFillingSince(lapsed)) {
      // The charges of requests that are still under way may have been lost.
      report(
          "the store is new or has lost data; waiting %d s for earlier requests to end"
              .formatted(hold.toSeconds()));
    } else {
      report("comparing the store with the nodes and pods of Kubernetes");
      correctAll(NodeName.class, cluster::readNodes);
      correctAll(PodName.class, cluster::readPods);
      if (!ledger.isReady()) {
        commitUnlessOutdated(ledger.markReady());
      }
      hasComparedAll = store.current().isReady();
      if (hasComparedAll) {
        LOG.info("ready");
        activity = "the store has lost data";
        sweep();
      }
    }
  }

  private void correctAll(Class<?> kind, Supplier<Map<Subject, Observation>> readAll) {
    Correction correction = new Correction(store.current(), lapsed);
    Map<Subject, Observation> all = readAll.get();
    correction
        .ledger()
        .subjects()
        .filter(kind::isInstance)
        .forEach(subject -> all.putIfAbsent(subject, new Missing(subject)));
    for (List<Observation> part : Iterables.partition(all.values(), COMMITS_AT_ONCE)) {
      Map<Observation, CompletableFuture<Outcome>> commits = new LinkedHashMap<>();
      for (Observation seen : part) {
        correction.transaction(seen).ifPresent(change -> commits.put(seen, store.commit(change)));
      }
      commits.forEach((seen, outcome) -> {
        if (!isDone(seen.subject(), outcome.join())) {
          correct(seen);
        }
      });
    }
  }

  /** Finds lapsed charges, and repeats corrections that failed. */
  private void sweep() {
    sweptNanos = System.nanoTime();
    Ledger ledger = store.cached();
    Stream.concat(
            cluster.cachedSubjects().stream(),
            ledger.subjects().filter(subject -> cluster.cached(subject) instanceof Missing))
        .filter(subject -> differs(ledger, cluster.cached(subject)))
        .forEach(this::check);
  }

  private void check(Subject subject) {
    if (hasComparedAll
        && differs(store.cached(), cluster.cached(subject))
        && isReady()
        && queued.add(subject)) {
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
    return new Correction(ledger, lapsed).transaction(hint).isPresent();
  }

  /** Unless the store agrees with {@code hint}, reads its subject and corrects the store. */
  private void correct(Observation hint) {
    if (differs(store.current(), hint)) {
      correct(hint.subject());
    }
  }

  /** Reads a pod or node from the API server, and corrects the store. */
  void correct(Subject subject) {
    for (int attempt = 0; attempt < Store.ATTEMPTS_MAX; attempt++) {
      Correction correction =
          new Correction(attempt == 0 ? store.cached() : store.current(), lapsed);
      Optional<Transaction> change = correction.transaction(cluster.read(subject));
      if (change.isEmpty() || isDone(subject, store.commit(change.get()).join())) {
        return;
      }
    }
    throw new IllegalStateException("the rows of %s keep changing".formatted(subject));
  }

  /** One pool that cannot take another dimension must not keep the copy from becoming ready. */
  private boolean isDone(Subject subject, Outcome outcome) {
    Optional<PoolDiagnosis> tooLarge =
        outcome.poolDiagnosis(0).filter(PoolDiagnosis::isPoolTooLarge);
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
