package dev.ordinal.engine.queue;

import dev.ordinal.client.Value;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.QueueHeadRows;
import dev.ordinal.manager.model.Entitlement;
import java.util.Set;

/** Publishes the head of one queue. For one thread. */
final class HeadPublisher {
  private static final int ROW_BYTES_MAX = 128 << 10;

  /**
   * The only queue of a cluster writes once in this interval on average, as nobody waits for it.
   */
  private static final long ALONE_INTERVAL_NANOS = 1_000_000_000;

  private static final int ALONE_BURST = 10;

  private final ClusterStore store;
  private final String cluster;
  private final String scheduler;
  private QueueHead published = QueueHead.EMPTY;
  private long nextWriteNanos;

  HeadPublisher(ClusterStore store, String cluster, String scheduler) {
    this.store = store;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.nextWriteNanos = store.host().nanoTime() - ALONE_BURST * ALONE_INTERVAL_NANOS;
  }

  /**
   * Makes this the head. A scheduler repeats the call while work waits. Its copies share one row,
   * and each writes only what has changed in its own view, so they do not answer each other's
   * writes.
   */
  void publish(QueueHead head) {
    if (head.work().isEmpty()) {
      if (!published.work().isEmpty()) {
        store.queueHeads().withdraw(cluster, scheduler);
      }
      published = head;
      return;
    }

    Set<String> present = QueueHeadRows.in(store.latest(), cluster).keySet();

    if ((!head.equals(published) || !present.contains(scheduler))
        && (!isAlone(present) || takeWrite())) {
      store.queueHeads().publish(cluster, scheduler, encoded(HeadRow.of(head)));
      published = head;
    }
  }

  /** Returns whether only an empty head would be published now. */
  boolean holdsBack() {
    return store.host().nanoTime() - nextWriteNanos < 0
        && isAlone(QueueHeadRows.in(store.latest(), cluster).keySet());
  }

  /** Each new request is a rival of the waiting ones. */
  private boolean isAlone(Set<String> present) {
    return !scheduler.equals(Entitlement.RUN_TASK) && present.stream().allMatch(scheduler::equals);
  }

  private boolean takeWrite() {
    long now = store.host().nanoTime();
    long credit = Math.min(now - nextWriteNanos, ALONE_BURST * ALONE_INTERVAL_NANOS);
    if (credit >= 0) {
      nextWriteNanos = now - credit + ALONE_INTERVAL_NANOS;
    }
    return credit >= 0;
  }

  private static Value encoded(HeadRow row) {
    Value value = Documents.write(row);
    return value.size() <= ROW_BYTES_MAX ? value : encoded(row.firstHalf());
  }
}
