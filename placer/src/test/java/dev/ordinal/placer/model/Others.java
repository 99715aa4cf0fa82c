package dev.ordinal.placer.model;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.rig.Store;
import dev.ordinal.placer.rig.Wish;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What all others do to the store: operators, agents and a rival scheduler. */
final class Others {
  private static final int GPUS = 3;

  private final Store store;
  private final Dice dice;
  private int rivals;

  Others(Store store, Dice dice) {
    this.store = store;
    this.dice = dice;
  }

  void createCluster() {
    int machines = dice.between(2, Dice.MACHINES);
    for (int i = 0; i < machines; i++) {
      create("node/" + i);
      for (int gpu = dice.between(0, GPUS + 1); gpu > 0; gpu--) {
        create("gpu/%d/%d".formatted(i, gpu % GPUS));
      }
    }
    IntStream.range(0, 4).forEach(i -> create("quota/" + i));
    Dice.ZONES.forEach(zone -> create("licence/" + zone));
  }

  private void create(String pool) {
    String capacity =
        pool.startsWith("node/")
            ? "cpu=%d memory=%d".formatted(dice.between(4, 8), dice.between(3, 6))
            : "units=" + units(pool);
    boolean isNew =
        store.attempt(new Operation.CreatePool(Key.of(pool), Amounts.of(capacity), true));
    if (isNew && pool.startsWith("node/") && dice.percent(90)) {
      store.commit(Store.labelling(pool, "zone", dice.pick(Dice.ZONES)));
    }
  }

  /** No GPU has room for two demands of two units. */
  private int units(String pool) {
    return pool.equals("quota/0") ? dice.between(3, 7) : dice.between(1, 3);
  }

  private String anyPool() {
    return switch (dice.between(0, 5)) {
      case 0 -> "quota/" + dice.between(0, 3);
      case 1 -> "gpu/%s/%d".formatted(Cluster.nameOf(dice.machine()), dice.between(0, GPUS - 1));
      case 2 -> "licence/" + dice.pick(Dice.ZONES);
      default -> dice.machine();
    };
  }

  /** The store refuses much of it, which does no harm. */
  void changePool() {
    String pool = anyPool();
    Key key = Key.of(pool);
    Operation resize =
        pool.startsWith("node/")
            ? new Operation.SetCapacity(
                key, dice.percent(50) ? "cpu" : "memory", dice.between(0, 8))
            : new Operation.SetCapacity(key, "units", dice.percent(15) ? 0 : units(pool));
    switch (dice.between(0, 7)) {
      case 0 -> attempt(new Operation.ChangePool(key, null, true, true));
      case 1 -> attempt(new Operation.ChangePool(key, null, false, true));
      case 2, 3 -> attempt(resize);
      case 4 -> attempt(Store.labelling(pool, "zone", dice.pick(Dice.ZONES)));
      case 5 ->
          attempt(
              Store.labelling(
                  pool, dice.percent(25) ? "zone" : "ssd", dice.percent(50) ? "a" : null));
      case 6 ->
          attempt(
              new Operation.DeleteHolders(key, KeyRange.under(Key.of(Wish.RESERVATIONS))),
              new Operation.DeleteHolders(key, KeyRange.under(Key.of("task/"))),
              new Operation.Delete(key, true));
      default -> create(pool);
    }
  }

  /** Allocates, reserves, or takes a name. */
  void compete() {
    String pool = anyPool();
    String amounts = pool.startsWith("node/") ? "cpu=" + dice.between(1, 3) : "units=1";
    Demand.Kind kind = dice.percent(15) ? Demand.Kind.RESERVING : Demand.Kind.ORDINARY;
    String name =
        dice.pick(List.of("lock/0", "port/0/80", "port/1/80", "port/1/81", "apart/a/web"));
    Demand demand =
        dice.percent(20)
            ? new Demand(Amounts.NONE, List.of(Key.of(name)), Demand.Kind.EXCLUSIVE, 1)
            : new Demand(Amounts.of(amounts), List.of(Key.of(pool)), kind, 1);
    Key row = Key.of((kind == Demand.Kind.RESERVING ? "rival/waits/" : "rival/") + ++rivals);
    Tenure day = new Tenure.Limited(86_400_000);
    attempt(new Operation.Put(row, Value.of("rival"), true, day, List.of(demand)));
  }

  /** The rows of the tasks that run, and of the rival's reservations. */
  List<String> running() {
    return Stream.of("task/", "run/", "rival/")
        .flatMap(prefix -> store.rows(prefix).entrySet().stream())
        .filter(row -> row.getValue() instanceof KeyState.Stored)
        .map(Map.Entry::getKey)
        .toList();
  }

  void endTask() {
    List<String> rows = running();
    if (!rows.isEmpty()) {
      store.delete(dice.pick(rows));
    }
  }

  private void attempt(Operation... operations) {
    boolean _ = store.attempt(operations);
  }
}
