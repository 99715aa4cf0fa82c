package dev.ordinal.engine.commit;

import dev.ordinal.client.Outcome;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends the transactions that start tasks, and counts their results. It is thread-safe. */
public record LaunchSender(ClusterStore store) {
  /** Commits without waiting. The future never fails, but the call does for a paused scheduler. */
  public CompletableFuture<Outcome> send(LaunchTransaction transaction) {
    Map<String, String> labels = store.labels();
    String scheduler = labels.get(ClusterStore.SCHEDULER_LABEL);
    if (scheduler != null && !transaction.launches().isEmpty()) {
      // The guards of a launch cover only the scheduler that its group names.
      Sharing.requireNotPaused(
          store.latest(), transaction.launches().getFirst().task().clusterName(), scheduler);
    }
    return store
        .client()
        .commitAsync(transaction.build(labels, Attribution.of(store.client())))
        .thenApply(outcome -> {
          if (!transaction.launches().isEmpty()) {
            store.tally().add(LaunchOutcome.of(transaction, outcome));
          }
          return outcome;
        });
  }
}
