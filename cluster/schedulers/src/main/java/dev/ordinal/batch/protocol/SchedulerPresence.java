package dev.ordinal.batch.protocol;

import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.PlanReasons;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Publishes that a custom scheduler runs, which of its jobs wait, and why. A scheduler counts as
 * present only while it sends plans. For one thread at a time.
 */
final class SchedulerPresence implements AutoCloseable {
  private static final Duration SILENCE_MAX = Duration.ofSeconds(30);

  private final ClusterStore store;
  private final String cluster;
  private final String scheduler;
  private final Dispatcher dispatcher;
  private final Announcement announcement;
  private final PlanReasons reasonRow;
  private QueueHead head = QueueHead.EMPTY;
  private SequencedMap<String, String> reasons = new LinkedHashMap<>();
  private long plannedNanos;
  private long plannedVersion;

  SchedulerPresence(ClusterStore store, String cluster, String scheduler, Dispatcher dispatcher) {
    this.store = store;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.dispatcher = dispatcher;
    this.announcement = store.announcement(scheduler).ofPlans();
    this.reasonRow = new PlanReasons(store.client(), cluster, scheduler);
    this.plannedNanos = store.host().nanoTime();
  }

  /** Takes what waits after a plan. Other schedulers learn of it at once. */
  void planned(QueueHead waiting, SequencedMap<String, String> why, long stateVersion) {
    plannedVersion = stateVersion;
    head = waiting;
    reasons = why;
    plannedNanos = store.host().nanoTime();
    dispatcher.publish(head);
  }

  boolean hasExpired() {
    return store.host().nanoTime() - plannedNanos > SILENCE_MAX.toNanos();
  }

  /** Writes the rows that have changed, or that have ended with the session of another manager. */
  void publish(long stateVersion) {
    // After a change, only the next plan can say what waits. Another copy may have made it already.
    if (stateVersion == plannedVersion) {
      dispatcher.publish(head);
    }
    reasonRow.publish(reasons, store.latest());
    announcement.tell(store.figures(scheduler, cluster), store.latest());
  }

  @Override
  public void close() {
    dispatcher.publish(QueueHead.EMPTY);
    reasonRow.close();
    announcement.close();
  }
}
