package dev.ordinal.placer.rig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.MemoryDatabase;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.placer.Placer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A journal in memory, and its clock. Each command gets a slot of its own. */
public final class Store {
  private static final StateMemory MEMORY =
      new StateMemory(2 << 20, 1 << 20, 1 << 16, 1 << 16, 32 << 20);
  private static final int RECORDS_PER_READ = 16;

  private final RowStateStore state;
  private final Journal journal;
  private final SortedMap<String, KeyState> rows = new TreeMap<>();
  private long now;
  private long mark;

  public Store() {
    MemoryDatabase database = new MemoryDatabase();
    RowStateStore.format(database, 0, Head.initial(1, Horizon.Limits.SMALL));
    state = new RowStateStore(database, MEMORY);
    journal = Journal.openWithoutThreads(state);
    Outcome _ = apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
  }

  public Outcome apply(Command command) {
    long before = order();
    Outcome outcome = journal.apply(slot() + 1, Digest.START, List.of(command), 100).getFirst();
    for (long order = before; order < order(); order++) {
      for (Effect effect : state.recordsAfter(order, 1).getFirst().effects()) {
        rows.compute(
            effect.key().toString(), (_, _) -> effect.state().exists() ? effect.state() : null);
      }
    }
    return outcome;
  }

  /** Returns whether they have committed. */
  public boolean attempt(Operation... operations) {
    List<Group> groups = List.of(Group.of(operations));
    Transaction all = new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, groups, List.of());
    return apply(new Command.Submit(all)) instanceof Outcome.Committed;
  }

  public void commit(Operation... operations) {
    assertThat(attempt(operations)).as("the commit of %s", List.of(operations)).isTrue();
  }

  /** Each label is written {@code NAME=VALUE}. */
  public void createPool(String key, String capacity, String... labels) {
    commit(new Operation.CreatePool(Key.of(key), Amounts.of(capacity), true));
    for (String label : labels) {
      String[] parts = label.split("=", -1);
      commit(labelling(key, parts[0], parts[1]));
    }
  }

  /** Creates the machines {@code node/0} and so on. */
  public void createMachines(int count, String capacity) {
    IntStream.range(0, count)
        .mapToObj(i -> new Operation.CreatePool(Key.of("node/" + i), Amounts.of(capacity), true))
        .gather(Gatherers.windowFixed(500))
        .forEach(some -> commit(some.toArray(Operation[]::new)));
  }

  /** Null removes the label. */
  public static Operation labelling(String pool, String name, @Nullable String value) {
    return new Operation.LabelPool(
        Key.of(pool), List.of(new Operation.LabelPool.Change(name, value)));
  }

  /** Allocates as another scheduler does. */
  public void allocate(String row, String amounts, String pool) {
    Demand demand = new Demand(Amounts.of(amounts), List.of(Key.of(pool)));
    commit(
        new Operation.Put(Key.of(row), Value.of("rival"), true, Tenure.FOREVER, List.of(demand)));
  }

  public void put(String row, String value) {
    commit(new Operation.Put(Key.of(row), Value.of(value), true));
  }

  public void delete(String row) {
    commit(new Operation.Delete(Key.of(row), true));
  }

  public SortedMap<String, KeyState> rows(String prefix) {
    return new TreeMap<>(rows.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  /** The pools and names that a row holds; none if it does not exist. */
  public List<String> poolsOf(String row) {
    return rows.getOrDefault(row, KeyState.DELETED).allocations().stream()
        .map(each -> each.pool().toString())
        .toList();
  }

  public long order() {
    return journal.head().order().order();
  }

  public long slot() {
    return journal.head().slot().slot();
  }

  public long now() {
    return now;
  }

  /** Moves the clock on, and lets leases end. */
  public void tick(long millis) {
    now += millis;
    mark = ((Outcome.ClockMarked) apply(new Command.Tick(mark, millis, 0))).mark();
  }

  /** Like the feed, it refuses what lies below the floor. */
  List<JournalRecord> recordsAfter(long order) {
    long floor = journal.head().retention().floor();
    if (order < floor) {
      throw new NotRetained(order, floor, order());
    }
    return state.recordsAfter(order, RECORDS_PER_READ);
  }

  Placer.Source source() {
    return new Placer.Source(journal.reader(), this::recordsAfter, order());
  }
}
