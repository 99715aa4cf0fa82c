package dev.ordinal.cli.demo;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.SchedulerListener;
import java.util.List;

/** Passes each event of a scheduler to several listeners, in their order. */
record Listeners(List<SchedulerListener> all) implements SchedulerListener {
  @Override
  public void onPlaced(Placement placement, OrderId order) {
    all.forEach(listener -> listener.onPlaced(placement, order));
  }

  @Override
  public void onUnplaced(PendingTask unplaced) {
    all.forEach(listener -> listener.onUnplaced(unplaced));
  }

  @Override
  public void onRefused(Refusal refusal) {
    all.forEach(listener -> listener.onRefused(refusal));
  }

  @Override
  public void onProposed(int tasks, long decidingNanos) {
    all.forEach(listener -> listener.onProposed(tasks, decidingNanos));
  }

  @Override
  public void onAnswered(Outcome outcome, long latencyNanos) {
    all.forEach(listener -> listener.onAnswered(outcome, latencyNanos));
  }

  @Override
  public void onPreempted(PendingTask victim) {
    all.forEach(each -> each.onPreempted(victim));
  }

  @Override
  public void onPreempting() {
    all.forEach(SchedulerListener::onPreempting);
  }
}
