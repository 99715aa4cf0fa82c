package dev.ordinal.engine.commit;

import dev.ordinal.client.Mode;
import dev.ordinal.client.Outcome;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.TransactionSize;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Commits launches that a program has planned by itself, with one attempt. */
public record DirectLaunches(ClusterStore store) {
  /**
   * Returns whether all were placed.
   *
   * @param before writes other rows in the same transaction; it needs {@code together}
   */
  public boolean commit(
      Catalog seen, List<Launch> launches, boolean together, @Nullable Consumer<Draft> before) {
    return store.isDone(send(transaction(new Premises(seen), launches, together, before)));
  }

  /** Implements {@link ClusterStore#launchAll}. */
  public Optional<List<Versioned<Task>>> commitAll(Premises premises, List<Launch> launches) {
    LaunchTransaction all = transaction(premises, launches, true, null);
    Outcome outcome = send(all);
    long order = LaunchTransaction.judgedAt(outcome);
    List<Versioned<Task>> tasks =
        all.placed(outcome).stream()
            .flatMap(Optional::stream)
            .flatMap(List::stream)
            .map(task -> new Versioned<>(task, order))
            .toList();
    return outcome.isCommitted() ? Optional.of(tasks) : Optional.empty();
  }

  private Outcome send(LaunchTransaction transaction) {
    return new LaunchSender(store).send(transaction).join();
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
        GpuWrites.assigned(premises.unrecorded(), launches).stream()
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
