package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** Every version of a key can be read, at whichever step of its way to the disk a crash comes. */
@Tag("journal")
class CheckpointIT {
  private static final int SLOTS = 3 * SupersededRow.VERSIONS_MAX;
  private static final Key KEY = Key.of("hot");
  private static final PageLimit PAGE = new PageLimit(10, 1 << 10);

  /** Without caches, which would answer for the store. */
  private static final StateMemory MEMORY = new StateMemory(96 << 20, 40 << 20, 0, 0, 12 << 20);

  @TempDir Path parent;

  /** In the order in which they happen. */
  enum Step {
    APPLIED,
    SAVED,
    SAVED_AND_FLUSHED,
    CHECKPOINT,
    CHECKPOINT_AND_FLUSHED
  }

  @ParameterizedTest
  @EnumSource
  void allVersionsOutliveACrashAfter(Step last) {
    RocksStateStore store = formatted();
    writeThrough(store, SLOTS);
    for (Step step : EnumSet.range(Step.APPLIED, last)) {
      switch (step) {
        case APPLIED -> {}
        case SAVED -> store.save();
        case CHECKPOINT -> store.checkpoint();
        case SAVED_AND_FLUSHED, CHECKPOINT_AND_FLUSHED -> store.flushSaved();
      }
    }
    assertGets(store);
    assertScans(store);
    store.abandon();

    try (RocksStateStore again = open()) {
      boolean durable = last.compareTo(Step.SAVED_AND_FLUSHED) >= 0;
      assertThat(again.head().slot().slot()).isEqualTo(durable ? SLOTS : 0);
      writeThrough(again, SLOTS + 10);
      assertGets(again);
      assertScans(again);
    }
  }

  /** The next checkpoint has more versions of the key, and so cuts its rows elsewhere. */
  @ParameterizedTest
  @ValueSource(ints = {2, 50, SupersededRow.VERSIONS_MAX + 20})
  void rowsOfACheckpointThatWasCutOffDoNoHarm(int slots) {
    formatted().close();
    RocksStateStore store =
        RocksStateStore.open(
            parent.resolve("state"), RandomSlots.OWNER, MEMORY, CheckpointIT::withoutSecondStep);
    writeThrough(store, slots);
    assertThatThrownBy(store::checkpoint).isInstanceOf(StorageFailure.class);
    store.flushSaved();
    store.abandon();

    try (RocksStateStore again = open()) {
      assertThat(again.head().slot().slot()).isEqualTo(slots);
      assertGets(again);
      writeThrough(again, SLOTS);
      again.checkpoint();
      assertGets(again);
      assertScans(again);
    }
  }

  private static StateDatabase withoutSecondStep(StateDatabase database) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (arguments != null
              && arguments[0] instanceof RowBatch rows
              && rows.edits().getFirst().family() == StateFamily.NEWEST) {
            throw StorageFailure.unreadable("the disk", "it is gone");
          }
          return method.invoke(database, arguments);
        };
    return proxy(handler);
  }

  private static StateDatabase proxy(InvocationHandler handler) {
    Class<?>[] type = {StateDatabase.class};
    return (StateDatabase) Proxy.newProxyInstance(type[0].getClassLoader(), type, handler);
  }

  @Test
  void scansAndRangeDeletionsWriteNothingAndManyDeletionsEndInACheckpoint() {
    MemoryDatabase database = new MemoryDatabase();
    StateStore store = formatted(database, MEMORY.checkpointBytes());
    StateMachine machine = StateMachine.open(store);
    List<Operation> puts =
        IntStream.range(0, 2_000)
            .<Operation>mapToObj(
                key -> new Operation.Put(Key.of("k" + key), Value.of("v"), true, Tenure.FOREVER))
            .toList();
    List<Operation> deletion =
        List.of(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true));

    apply(puts, machine, store);
    assertThat(store.scan(KeyRange.EVERYTHING, 1, PAGE).rows()).hasSize(PAGE.rowsMax());
    store.save();
    apply(deletion, machine, store);
    assertThat(store.scan(KeyRange.EVERYTHING, 2, PAGE).rows()).isEmpty();
    assertThat(checkpointed(database)).isZero();

    store.save();
    assertThat(checkpointed(database)).isEqualTo(2);
  }

  @Test
  void deletionsCauseNoCheckpointUntilAScanMeetsThem() {
    MemoryDatabase database = new MemoryDatabase();
    StateStore store = formatted(database, MEMORY.checkpointBytes());
    StateMachine machine = StateMachine.open(store);
    apply(puts(2_000, "v"), machine, store);
    apply(List.of(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true)), machine, store);

    store.save();
    assertThat(checkpointed(database)).isZero();

    assertThat(store.scan(KeyRange.EVERYTHING, 2, PAGE).rows()).isEmpty();
    store.save();
    assertThat(checkpointed(database)).isEqualTo(2);
  }

  @Test
  void aKeyThatReadersHaveCachedShowsEveryLaterVersion() {
    RowStateStore store = RowStateStore.inMemory(RandomSlots.INITIAL);
    for (int slot = 1; slot <= 20; slot++) {
      writeThrough(store, slot);
      assertGets(store);
      store.checkpoint();
      assertGets(store);
    }
  }

  @Test
  @Timeout(60)
  void aLookupThatACheckpointOvertakesLeavesNoOldVersionInTheCache() throws InterruptedException {
    MemoryDatabase database = new MemoryDatabase();
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    Queue<Thread> overtaking = new ConcurrentLinkedQueue<>();
    InvocationHandler handler =
        (_, method, arguments) -> {
          Object answer = method.invoke(database, arguments);
          Thread writer = overtaking.poll();
          if (writer != null) {
            writer.start();
            while (writer.isAlive() && writer.getState() != Thread.State.BLOCKED) {
              Thread.onSpinWait();
            }
          }
          return answer;
        };
    RowStateStore store = new RowStateStore(proxy(handler), StateMemory.SMALL);
    writeThrough(store, 1);
    store.checkpoint();
    Thread writer =
        new Thread(() -> {
          writeThrough(store, 2);
          store.checkpoint();
        });
    overtaking.add(writer);

    assertThat(store.get(KEY, 1)).isEqualTo(expected(1));
    writer.join();
    assertThat(checkpointed(database)).isEqualTo(2);
    assertGets(store);
  }

  @Test
  void slotsThatArriveDuringACheckpointAreSavedMeanwhile() {
    MemoryDatabase database = new MemoryDatabase();
    List<MemoryDatabase> beforeWrites = new ArrayList<>();
    Queue<Runnable> arriving = new ConcurrentLinkedQueue<>();
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (arguments != null
              && arguments[0] instanceof RowBatch rows
              && rows.edits().getFirst().family() == StateFamily.SUPERSEDED
              && !arriving.isEmpty()) {
            arriving.remove().run();
          }
          if (method.getName().equals("write")) {
            beforeWrites.add(database.copy());
          }
          return method.invoke(database, arguments);
        };
    RowStateStore store = formatted(proxy(handler), 1 << 20);
    StateMachine machine = StateMachine.open(store);
    Command raise = new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3));
    store.write(machine.apply(1, Digest.START, List.of(raise)).changes());
    store.save();
    apply(puts(1_000, "a"), machine, store);
    apply(puts(1_000, "b"), machine, store);
    arriving.add(() -> apply(puts(1_000, "c".repeat(2_200)), machine, store));
    store.checkpoint();

    assertThat(saved(database)).isEqualTo(4);
    assertThat(checkpointed(database)).isEqualTo(2);
    RowStateStore restarted = new RowStateStore(database.copy(), MEMORY);
    RowStateStore cutOff = new RowStateStore(beforeWrites.getLast(), MEMORY);
    for (long order = 1; order <= 3; order++) {
      Version version = store.get(Key.of("k7"), order);
      assertThat(version).extracting(Version::order).isEqualTo(order);
      assertThat(restarted.get(Key.of("k7"), order)).isEqualTo(version);
      assertThat(cutOff.get(Key.of("k7"), order)).isEqualTo(version);
    }
  }

  private static List<Operation> puts(int keys, String value) {
    return IntStream.range(0, keys)
        .<Operation>mapToObj(key -> new Operation.Put(Key.of("k" + key), Value.of(value), true))
        .toList();
  }

  @Test
  void aFlushWritesNoCheckpointIfThereWasOneSinceTheLastFlush() {
    MemoryDatabase database = new MemoryDatabase();
    RowStateStore store = formatted(database, MEMORY.checkpointBytes());
    writeThrough(store, 5);
    store.checkpoint();
    writeThrough(store, 10);
    assertThat(store.flush()).isEqualTo(10);
    assertThat(checkpointed(database)).isEqualTo(5);

    for (int slot : List.of(15, 20)) {
      writeThrough(store, slot);
      assertThat(store.flush()).isEqualTo(slot);
      assertThat(checkpointed(database)).isEqualTo(slot);
    }
  }

  @Test
  void allVersionsOutliveACrashAfterAFlushWithoutACheckpoint() throws RocksDBException {
    RocksStateStore store = formatted();
    writeThrough(store, 5);
    store.checkpoint();
    writeThrough(store, 10);
    assertThat(store.flush()).isEqualTo(10);
    store.abandon();
    try (StateDatabase database = RocksDatabase.open(parent.resolve("state"), MEMORY)) {
      assertThat(checkpointed(database)).isEqualTo(5);
    }

    try (RocksStateStore again = open()) {
      assertThat(again.head().slot().slot()).isEqualTo(10);
      assertGets(again);
      assertScans(again);
    }
  }

  @Test
  void collectingWithNothingToRemoveSavesOnlyWhenMuchWaits() {
    MemoryDatabase database = new MemoryDatabase();
    RowStateStore store = formatted(database, 100_000);
    writeThrough(store, 5);
    assertThat(store.collect(0)).isFalse();
    assertThat(saved(database)).isZero();

    writeThrough(store, 100);
    assertThat(store.collect(0)).isFalse();
    assertThat(saved(database)).isEqualTo(100);
    assertThat(checkpointed(database)).isZero();
  }

  private static long saved(StateDatabase database) {
    return MetaBytes.head(StateDirectory.required(database, MetaBytes.HEAD_ROW)).slot().slot();
  }

  private static long checkpointed(StateDatabase database) {
    byte[] row = StateDirectory.required(database, MetaBytes.GENERATIONS_ROW);
    return Generations.decode(row, -1).writtenThrough();
  }

  private static void apply(List<Operation> writes, StateMachine machine, StateStore store) {
    Command command = new Command.Submit(Transaction.blind(writes), 0);
    long slot = store.head().slot().slot() + 1;
    store.write(machine.apply(slot, Digest.START, List.of(command)).changes());
  }

  /** Format 5 has a row for each version, and all of them through its head. */
  @Test
  void aStateOfFormatFiveGoesOn() throws RocksDBException {
    try (RocksStateStore store = formatted()) {
      for (int slot = 1; slot <= 20; slot++) {
        writeThrough(store, slot);
        store.checkpoint();
      }
    }
    try (StateDatabase database = RocksDatabase.open(parent.resolve("state"), MEMORY)) {
      byte[] owner =
          ByteBuffer.wrap(MetaBytes.encode(RandomSlots.OWNER, FeatureLevel.V0_1))
              .putInt(0, 5)
              .array();
      byte[] generations = ByteBuffer.allocate(24).putLong(0).putLong(1).putLong(19).array();
      database.write(
          new RowBatch()
              .put(StateFamily.META, MetaBytes.OWNER_ROW, owner)
              .put(StateFamily.META, MetaBytes.GENERATIONS_ROW, generations));
      database.flush();
    }
    RocksStateStore raised = open();
    writeThrough(raised, 40);
    raised.save();
    raised.flushSaved();
    raised.abandon();

    try (RocksStateStore again = open()) {
      assertThat(again.head().slot().slot()).isEqualTo(40);
      assertGets(again);
      assertScans(again);
    }
  }

  private static RowStateStore formatted(StateDatabase database, long checkpointBytes) {
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    return new RowStateStore(database, new StateMemory(2 << 20, 1 << 20, 0, 0, checkpointBytes));
  }

  private RocksStateStore formatted() {
    RocksStateStore.format(parent.resolve("state"), RandomSlots.CLUSTER, RandomSlots.INITIAL);
    return open();
  }

  private RocksStateStore open() {
    return RocksStateStore.open(parent.resolve("state"), RandomSlots.OWNER, MEMORY);
  }

  /** Each slot is one order ID, and makes the key what {@link #expected} says. */
  private static void writeThrough(StateStore store, long last) {
    StateMachine machine = StateMachine.open(store);
    for (long slot = store.head().slot().slot() + 1; slot <= last; slot++) {
      Operation write =
          expected(slot) == null
              ? new Operation.Delete(KEY, true)
              : new Operation.Put(KEY, Value.of("v" + slot), true, Tenure.FOREVER);
      apply(List.of(write), machine, store);
    }
  }

  private static @Nullable Version expected(long order) {
    return order % 7 == 0 ? null : new Version(order, new KeyState.Stored(Value.of("v" + order)));
  }

  private static void assertGets(StateStore store) {
    for (long order = 0; order <= store.head().order().order(); order++) {
      assertThat(store.get(KEY, order)).as("at %d", order).isEqualTo(expected(order));
    }
  }

  private static void assertScans(StateStore store) {
    for (long order = 0; order <= store.head().order().order(); order++) {
      assertThat(store.scan(KeyRange.EVERYTHING, order, PAGE).rows())
          .map(Row::version)
          .isEqualTo(Stream.ofNullable(expected(order)).toList());
    }
  }
}
