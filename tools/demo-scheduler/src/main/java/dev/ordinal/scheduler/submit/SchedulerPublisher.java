package dev.ordinal.scheduler.submit;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.Transaction;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.stored.SchedulerRecord;
import dev.ordinal.scheduler.stored.StoreLayout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Publishes what a scheduler does as its {@link SchedulerRecord}, for the console. It writes at
 * most twice a second. A write that fails is not repeated: the next one has the newer figures.
 */
public final class SchedulerPublisher implements SchedulerListener, AutoCloseable {
  private static final int LOSSES_MAX = 50;
  private static final long PAUSE_NANOS = 500_000_000;

  private final OrdinalClient client;
  private final String scheduler;
  private final Map<Refusal.Kind, Long> conflicts = new TreeMap<>();
  private final Deque<SchedulerRecord.Loss> losses = new ArrayDeque<>();
  private long attempts;
  private long placed;
  private long publishedNanos = System.nanoTime() - PAUSE_NANOS;

  /** The order ID of the state against which the last transaction was validated. */
  private long validatedAt;

  /**
   * @param client is not closed by this class
   */
  public SchedulerPublisher(OrdinalClient client, String scheduler) {
    this.client = client;
    this.scheduler = scheduler;
  }

  @Override
  public synchronized void onProposed(int tasks, long decidingNanos) {
    if (System.nanoTime() - publishedNanos >= PAUSE_NANOS) {
      publishedNanos = System.nanoTime();
      var _ = client.commitAsync(write());
    }
    attempts += tasks;
  }

  @Override
  public synchronized void onAnswered(Outcome outcome, long latencyNanos) {
    if (outcome instanceof Outcome.Committed committed) {
      validatedAt = committed.order().value() - 1;
    } else if (outcome instanceof Outcome.Refused(_, OrderId current)) {
      validatedAt = current.value();
    }
  }

  @Override
  public synchronized void onPlaced(Placement placement, OrderId order) {
    placed++;
  }

  @Override
  public synchronized void onRefused(Refusal refusal) {
    conflicts.merge(refusal.kind(), 1L, Long::sum);
    Key key = refusal.key();
    long order = refusal.order().equals(OrderId.NONE) ? validatedAt : refusal.order().value();
    losses.addLast(new SchedulerRecord.Loss(key == null ? "" : key.text(), refusal.kind(), order));
    if (losses.size() > LOSSES_MAX) {
      losses.removeFirst();
    }
  }

  private synchronized Transaction write() {
    SchedulerRecord record =
        new SchedulerRecord(scheduler, attempts, placed, conflicts, List.copyOf(losses));
    return Transaction.blind().put(record.key(), StoreLayout.encode(record)).build();
  }

  /** Publishes the final figures. */
  @Override
  public void close() {
    Outcome _ = client.commit(write());
  }
}
