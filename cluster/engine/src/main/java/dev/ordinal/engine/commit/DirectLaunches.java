package dev.ordinal.engine.commit;

import dev.ordinal.client.Mode;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.TransactionSize;
import java.util.List;

/** Commits launches that a program has planned by itself, with one attempt. */
public final class DirectLaunches {
  private DirectLaunches() {}

  /** Returns whether all were placed. */
  public static boolean commit(
      ClusterStore store, Catalog seen, List<Launch> launches, boolean together) {
    return store.isDone(new LaunchSender(store).send(transaction(seen, launches, together)).join());
  }

  private static LaunchTransaction transaction(
      Catalog seen, List<Launch> launches, boolean together) {
    LaunchTransaction transaction = new LaunchTransaction(Mode.KEYS, together);
    if (together) {
      transaction.add(ItemWrites.of(new Premises(seen), List.of(), null));
    }
    // These launches may collide with each other, so each is a group that sees those before it.
    Premises none = new Premises(seen);
    List<ItemWrites> items =
        GpuWrites.assigned(seen, launches).stream()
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
