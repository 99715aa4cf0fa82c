package dev.ordinal.demo.run;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;

/** Observes a scheduler, on the scheduler's thread. The scheduler waits for each call. */
public interface SchedulerListener {
  /** The placement is in the store, committed at {@code order}. */
  default void onPlaced(Placement placement, OrderId order) {}

  /** The schedulers begin a round of preemption, in which they place nothing. */
  default void onPreempting() {}

  /** A placed task has stopped for one of a higher class. */
  default void onPreempted(PendingTask victim) {}

  /** The task is given up. */
  default void onUnplaced(PendingTask unplaced) {}

  /** A task of a transaction was refused, and will be proposed again or given up. */
  default void onRefused(Refusal refusal) {}

  /** Places for this many tasks were chosen in {@code decidingNanos}, and are now proposed. */
  default void onProposed(int tasks, long decidingNanos) {}

  /** A transaction was answered {@code latencyNanos} after it was handed to the client. */
  default void onAnswered(Outcome outcome, long latencyNanos) {}
}
