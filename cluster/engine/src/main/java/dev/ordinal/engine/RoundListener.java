package dev.ordinal.engine;

import dev.ordinal.client.Outcome;
import dev.ordinal.engine.work.ItemResult;

/** Observes a round, on the thread that runs it. The round waits for each call. */
public interface RoundListener {
  RoundListener NONE = new RoundListener() {};

  /** A transaction with this many tasks was sent. */
  default void sent(int tasks, long planningNanos) {}

  /** A transaction was answered. The calls have the order of {@link #sent}. */
  default void answered(Outcome outcome, long latencyNanos) {}

  /** An item has its result. */
  default void ended(ItemResult result) {}
}
