package dev.ordinal.batch.protocol;

import dev.ordinal.batch.model.SchedulerName;
import dev.ordinal.common.Mutex;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.queue.CatalogView;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.PolicyHead;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.State;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves all copies of one custom scheduler at one manager, or in a replay. A new session reads all
 * that it needs from the store, and lacks only the {@link PlanMemory}. Thread-safe.
 */
public final class SchedulerSession implements AutoCloseable {
  /** The revision of scheduler.proto. */
  private static final int REVISION = 1;

  private final ClusterStore store;
  private final String cluster;
  private final String scheduler;
  private final Mutex lock;
  private final Engine engine;
  private final Dispatcher dispatcher;
  private final PlanLimits limits;
  private final LiveUse use;

  private final PendingChanges changes = new PendingChanges();
  private @Nullable SchedulerPresence presence;

  /** The highest order ID that a plan has answered. */
  private long plannedOrder;

  private @Nullable StateFeed feed;
  private long useDueNanos;
  private volatile int hiddenJobs;

  /**
   * Begins on the mirror of {@code shared}, which it leaves open. It does not wait. Its limits
   * follow the wall clock, so they recover in the time that a replay skips.
   */
  public SchedulerSession(ClusterStore shared, Realm realm, String cluster, String scheduler) {
    this(
        shared,
        realm,
        cluster,
        scheduler,
        LiveUse.UNKNOWN,
        () -> TimeUnit.MILLISECONDS.toNanos(shared.host().clock().millis()));
  }

  /** The same with a source of measurements, and the clock of its limits. */
  SchedulerSession(
      ClusterStore shared,
      Realm realm,
      String cluster,
      String scheduler,
      LiveUse use,
      LongSupplier nanoTime) {
    this.use = use;
    this.useDueNanos = shared.host().nanoTime();
    this.scheduler = SchedulerName.checkedCustom(scheduler);
    this.cluster = cluster;
    this.store = shared.share();
    this.lock = new Mutex(store.host());
    this.engine =
        new Engine(
            store, realm, new StoreClock(store), new Random(store.host().random().nextLong()));
    this.dispatcher = engine.dispatcher(cluster, scheduler);
    this.limits = new PlanLimits(nanoTime);

    store.watch(change -> changes.add(change, store.latest()));
  }

  /** Returns the next part of the state at once. It has the same cursor if nothing has changed. */
  public State state(String cursor) {
    return lock.call(() -> {
      StateFeed current = caughtUp();
      if (store.host().nanoTime() - useDueNanos >= 0) {
        useDueNanos = store.host().nanoTime() + TaskUsage.Samples.PAUSE.toNanos();
        current.readUse(use);
      }
      return current
          .log()
          .after(cursor)
          .setRevision(REVISION)
          .setOrder(current.seen().order())
          .setTime(StateMessages.seconds(engine.clock().millis()))
          .build();
    });
  }

  /** Returns a future that completes when the state may have changed. Take it before the state. */
  public CompletableFuture<Boolean> nextChange() {
    return changes.next();
  }

  /**
   * Carries out a plan. The next state includes its commits.
   *
   * @throws IllegalArgumentException if it is malformed; then nothing has changed
   */
  public PlanResult commit(Plan plan) {
    PlanSyntax.check(plan);
    return lock.call(() -> commitChecked(plan));
  }

  private PlanResult commitChecked(Plan plan) {
    SchedulerPresence present =
        presence == null ? new SchedulerPresence(store, cluster, scheduler, dispatcher) : presence;
    presence = present;
    StateFeed before = caughtUp();
    PlanCommit commit = new PlanCommit(engine, before, dispatcher, limits, plan);
    // Only the newest plan speaks for the jobs that it leaves out. A copy that lags may not know
    // them.
    if (plan.getOrder() < plannedOrder || plan.getOrder() > before.seen().order()) {
      return commit.run();
    }
    plannedOrder = plan.getOrder();
    commit.releaseUnasked();
    PlanResult result = commit.run();
    StateFeed after = caughtUp();
    PolicyHead head =
        new PolicyHead(
            CatalogView.of(after.seen(), cluster, new Moment(engine.clock().millis())),
            commit.asked(),
            id -> after.log().isUnchangedSince(StateLog.Subject.instance(id), plan.getOrder()));
    present.planned(head.of(after.units().backlog()), commit.reasons(), after.log().version());
    return result;
  }

  /** Publishes that the scheduler runs, and why its jobs wait. Call it about once a second. */
  void announce() {
    lock.run(() -> {
      long version = caughtUp().log().version();
      SchedulerPresence known = presence;
      if (known != null && known.hasExpired()) {
        presence = null;
        known.close();
      } else if (known != null) {
        known.publish(version);
      }
    });
  }

  /** Returns the number of jobs that the state lacks, wholly or in part, because it is full. */
  int hiddenJobs() {
    return hiddenJobs;
  }

  private StateFeed caughtUp() {
    long _ = store.awaitWatchers();
    PendingChanges.Batch batch = changes.take().orElse(null);
    StateFeed current = feed;
    feed = null; // A failure may leave it incomplete.
    if (current == null
        || (batch != null
            && !batch.seen().view().history().equals(current.seen().view().history()))) {
      plannedOrder = 0;
      current =
          new StateFeed(
              batch == null ? store.latest() : batch.seen(),
              cluster,
              scheduler,
              Long.toHexString(store.host().random().nextLong()),
              () -> new Moment(engine.clock().millis()));
    } else if (batch != null) {
      current.advance(batch);
    }
    current.passTime();
    feed = current;
    hiddenJobs = current.units().hiddenJobs();
    return current;
  }

  @Override
  public void close() {
    lock.run(() -> {
      store.close();
      Optional.ofNullable(presence).ifPresent(SchedulerPresence::close);
    });
  }
}
