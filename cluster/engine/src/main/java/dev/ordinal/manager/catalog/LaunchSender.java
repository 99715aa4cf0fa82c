package dev.ordinal.manager.catalog;

import dev.ordinal.client.Mode;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the transactions that start tasks, and counts their results. Thread-safe. */
public final class LaunchSender {
  private final ClusterStore store;
  private final OrdinalClient client;
  private final LaunchTally tally;
  private final Map<String, String> labels;

  LaunchSender(
      ClusterStore store, OrdinalClient client, LaunchTally tally, Map<String, String> labels) {
    this.store = store;
    this.client = client;
    this.tally = tally;
    this.labels = labels;
  }

  /** Commits without waiting. The future never fails, but the call does for a paused scheduler. */
  public CompletableFuture<Outcome> send(LaunchTransaction transaction) {
    String scheduler = labels.get(ClusterStore.SCHEDULER_LABEL);
    if (scheduler != null && !transaction.launches().isEmpty()) {
      // Its tasks may have a group that does not name it.
      Sharing.requireNotPaused(
          store.latest(), transaction.launches().getFirst().task().clusterName(), scheduler);
    }
    return client
        .commitAsync(transaction.build(labels))
        .thenApply(outcome -> {
          tally.count(transaction, outcome);
          return outcome;
        });
  }

  /** Waits for a local copy at {@code order} or later. */
  public Catalog awaitCatalog(long order) {
    return store.reach(OrderId.of(order));
  }

  /** Commits launches that a program has planned by itself, and returns whether all were placed. */
  boolean commit(
      Catalog seen, List<Launch> launches, boolean together, @Nullable Consumer<Draft> before) {
    return store.isDone(send(transaction(new Premises(seen), launches, together, before)).join());
  }

  /** See {@link ClusterStore#launchAll}. */
  Optional<List<Versioned<Task>>> commitAll(Premises premises, List<Launch> launches) {
    LaunchTransaction all = transaction(premises, launches, true, null);
    Outcome outcome = send(all).join();
    long order = LaunchTransaction.judgedAt(outcome);
    List<Versioned<Task>> tasks =
        all.placed(outcome).stream()
            .flatMap(Optional::stream)
            .flatMap(List::stream)
            .map(task -> new Versioned<>(task, order))
            .toList();
    return outcome.isCommitted() ? Optional.of(tasks) : Optional.empty();
  }

  private static LaunchTransaction transaction(
      Premises premises,
      List<Launch> launches,
      boolean together,
      @Nullable Consumer<Draft> before) {
    LaunchTransaction transaction = new LaunchTransaction(Mode.KEYS, together);
    if (together) {
      transaction.add(
          ItemWrites.of(
              premises, List.of(), before == null ? null : (draft, _) -> before.accept(draft)));
    }
    // These launches may collide with each other, so each is a group that sees those before it.
    Premises none = new Premises(premises.unrecorded());
    List<ItemWrites> items =
        Gpus.assigned(premises.unrecorded(), launches).stream()
            .map(launch -> ItemWrites.of(none, List.of(launch), null))
            .toList();
    boolean fits =
        items.stream()
            .map(ItemWrites::size)
            .reduce(transaction.size(), TransactionSize::plus)
            .isAllowed();
    for (ItemWrites item : items) {
      transaction.add(
          fits ? item : ItemWrites.of(none, List.of(item.launches().getFirst().onFirst()), null));
    }
    return transaction;
  }
}
