package dev.ordinal.cli.demo;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.SchedulerListener;
import java.util.concurrent.atomic.LongAdder;

/** What all schedulers have done so far; each scheduler's thread adds to it. */
final class Progress implements SchedulerListener {
  private final LongAdder placed = new LongAdder();
  private final LongAdder unplaced = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder commits = new LongAdder();

  long placed() {
    return placed.sum();
  }

  /** Tasks that are placed or given up. */
  long settled() {
    return placed() + unplaced.sum();
  }

  /** Refusals of tasks; a task counts once per refusal. */
  long refused() {
    return refused.sum();
  }

  long commits() {
    return commits.sum();
  }

  @Override
  public void onPlaced(Placement placement, OrderId at) {
    placed.increment();
  }

  @Override
  public void onUnplaced(PendingTask task) {
    unplaced.increment();
  }

  @Override
  public void onRefused(Refusal refusal) {
    refused.increment();
  }

  @Override
  public void onAnswered(Outcome outcome, long latencyNanos) {
    if (outcome.isCommitted()) {
      commits.increment();
    }
  }
}
