package dev.ordinal.bench.placement;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Ends its oldest tasks and places new ones, to keep its part of a cluster that is 90 % full. */
public interface Participant {
  /** The participant {@code index}, from 0. It takes over its part of the present tasks. */
  static Participant of(CompetingScheduler.Run run, int index, PlacementStore store) {
    if (store.choosesNodes()) {
      return new Caller(run, index, store);
    }
    CompetingScheduler scheduler = new CompetingScheduler(run, index, store);
    store.follow(scheduler);
    return scheduler;
  }

  /** Ends some tasks, and places a batch. The next round may start when the future completes. */
  CompletableFuture<?> round();

  /** The tasks that the store has acknowledged, and that this participant has not ended. */
  List<Binding> running();

  /** Whether the next round must end tasks to stay within this participant's part. */
  boolean isFull();
}
