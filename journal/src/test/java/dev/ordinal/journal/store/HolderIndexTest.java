package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A few tasks move between a few pools, and often return to a pool that they have left. */
class HolderIndexTest {
  private static final List<Key> POOLS = List.of(Key.of("p"), Key.of("p\0"), Key.of("pt"));
  private static final int TASKS = 10;
  private static final PageLimit EVERYTHING = new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE);

  /** A checkpoint writes a batch for almost every key. */
  private static final StateMemory MEMORY = new StateMemory(2 << 20, 1 << 20, 0, 0, 2 << 10);

  private final RandomSlots random = new RandomSlots(1);
  private final RecordingDatabase database = new RecordingDatabase();
  private final MemoryStateStore model = new MemoryStateStore(RandomSlots.INITIAL);
  private final Map<Key, Long> lastOrders = new HashMap<>();
  private final List<Changes> slots = new ArrayList<>();

  @Test
  void aCrashAfterAnyWriteLosesNoHolderAndLeaksNoEntry() {
    RowStateStore store = formatted();
    for (int slot = 0; slot < 80; slot++) {
      if (slot == 20) {
        random.allowPools();
      }
      store.write(nextSlot());
      if (slot % 3 == 0) {
        store.checkpoint();
        boolean _ = store.collect(0);
      }
      assertListsAsModel(store);
    }

    for (int kept = 1; kept <= database.writes().size(); kept++) {
      MemoryDatabase left = database.afterCrash(kept);
      RowStateStore recovered = new RowStateStore(left, MEMORY);
      assertListsAsModel(recovered);
      slots.stream().skip(recovered.head().slot().slot()).limit(4).forEach(recovered::write);
      recovered.checkpoint();
      boolean _ = recovered.collect(0);
      int holders = assertListsAsModel(recovered);
      assertThat(entriesIn(left))
          .as("after %d writes", kept)
          .isEqualTo(recovered.head().slot().slot() > 20 ? holders : 0);
    }
  }

  @Test
  void validationLooksUpOnlyTheHoldersEvenBeforeTheIndexWasBuilt() {
    random.allowPools();
    RowStateStore store = formatted();
    Stream.generate(this::nextSlot).limit(20).forEach(store::write);
    store.checkpoint();
    int before = database.lookups();

    List<Key> holders = store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, TASKS);

    assertThat(holders).isNotEmpty().hasSize(database.lookups() - before);
  }

  @Test
  void aRowThatIsWrittenOftenIsOneCandidate() {
    ByteLog log = new ByteLog();
    DirtyHolders holders = new DirtyHolders(log);
    int task = log.append(0, Key.of("t").bytes());
    for (int write = 0; write < 100; write++) {
      holders.add(task, List.of(new Allocation(POOLS.getFirst(), Amounts.of("cpu=1"))));
    }

    SortedRuns.Cursor candidates = holders.of(POOLS.getFirst()).from(new byte[0]);

    assertThat(candidates.next()).isEqualTo(task);
    assertThat(candidates.next()).isZero();
  }

  @Test
  void aPageIsASnapshotWhileCheckpointsRun(@TempDir Path dir) {
    random.allowPools();
    while (slots.size() < 300) {
      nextSlot();
    }
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.SMALL)) {
      CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> writeAll(store));
      do {
        assertListsAsModel(store);
      } while (!writer.isDone());
      writer.join();
    }
  }

  @Test
  void aStateTellsWhileItsIndexIsBeingBuilt() {
    random.allowPools();
    RowStateStore store = formatted();
    store.write(slotOf(100, _ -> heldIn(POOLS.getFirst()), 0));
    store.checkpoint();

    store.indexHolders();
    assertThat(store.isIndexingHolders()).isTrue();
    while (store.isIndexingHolders()) {
      store.indexHolders();
    }

    int writes = database.writes().size();
    assertThat(store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, 200)).hasSize(100);
    assertThat(database.writes()).hasSize(writes);
  }

  @Test
  void listingsSoonStopPassingTheRowsThatHaveLeftAPool(@TempDir Path dir) throws RocksDBException {
    random.allowPools();
    Path state = dir.resolve("state");
    int rows = TombstoneMeter.SKIPPED_MAX;
    RocksStateStore.format(state, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    try (RocksStateStore store = RocksStateStore.open(state, RandomSlots.OWNER, StateMemory.SMALL);
        Options options = new Options().setCreateIfMissing(true);
        RocksDB counting = RocksDB.open(options, dir.resolve("counting").toString())) {
      Changes placing = slotOf(rows, _ -> heldIn(POOLS.getFirst()), 0);
      store.write(placing);
      store.checkpoint();
      store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, 1);
      long placed = placing.records().getLast().order();
      store.write(
          slotOf(rows, i -> i % 2 == 0 ? KeyState.DELETED : heldIn(POOLS.getLast()), placed));
      store.checkpoint();

      assertThat(skippedByListing(store, counting)).isEqualTo(rows);
      while (skippedByListing(store, counting) > 0) {
        Thread.onSpinWait(); // until the compaction in the background has ended
      }
    }
  }

  @Test
  void rowsThatHaveMovedAwayBringACheckpointForward() {
    random.allowPools();
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    RowStateStore store = new RowStateStore(database, StateMemory.SMALL);
    Changes placing = slotOf(3_000, _ -> heldIn(POOLS.getFirst()), 0);
    store.write(placing);
    store.checkpoint();
    store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, 1);
    store.write(slotOf(3_000, _ -> heldIn(POOLS.getLast()), placing.records().getLast().order()));

    assertThat(store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, 1)).isEmpty();
    boolean _ = store.collect(0);

    List<byte[]> left = new ArrayList<>();
    byte[] first = HolderIndex.entry(POOLS.getFirst(), Key.EMPTY);
    database.scan(
        StateFamily.HOLDERS,
        first,
        HolderIndex.end(POOLS.getFirst()),
        (entry, _) -> left.add(entry));
    assertThat(left).isEmpty();
  }

  /** RocksDB counts for each thread, across all databases. */
  private static long skippedByListing(StateStore store, RocksDB counting) {
    TombstoneMeter meter = new TombstoneMeter(counting);
    assertThat(store.holders(POOLS.getFirst(), KeyRange.EVERYTHING, 1)).isEmpty();
    return meter.skipped();
  }

  private static KeyState heldIn(Key pool) {
    return new KeyState.Stored(
        Value.wrap(new byte[1]), List.of(new Allocation(pool, Amounts.of("cpu=1"))));
  }

  /** A slot whose one record writes this many rows. They were last written at {@code prior}. */
  private Changes slotOf(int rows, IntFunction<KeyState> state, long prior) {
    Changes any = random.next(1);
    List<Effect> effects =
        IntStream.range(0, rows)
            .mapToObj(i ->
                new Effect(
                    Key.of("t%05d".formatted(i)),
                    state.apply(i),
                    prior,
                    KeyAge.UNKNOWN,
                    Version.NO_LEASE))
            .toList();
    return new Changes(
        any.head(),
        List.of(JournalRows.with(any.records().getLast(), effects)),
        List.of(),
        List.of(),
        Map.of());
  }

  private void writeAll(RowStateStore store) {
    for (Changes slot : slots) {
      store.write(slot);
      store.checkpoint();
      boolean _ = store.collect(0);
    }
  }

  /** Returns the sum of the pools' holders. */
  private int assertListsAsModel(StateStore store) {
    int holders = 0;
    for (Key pool : POOLS) {
      HolderPage found = store.holderPage(pool, KeyRange.EVERYTHING, EVERYTHING);
      List<Row> expected = model.holdersAt(pool, KeyRange.EVERYTHING, found.order());
      assertThat(found.page().rows()).isEqualTo(expected);
      holders += expected.size();
    }
    return holders;
  }

  private static int entriesIn(StateDatabase database) {
    List<byte[]> entries = new ArrayList<>();
    database.scan(StateFamily.HOLDERS, new byte[0], null, (entry, _) -> entries.add(entry));
    return entries.size();
  }

  private RowStateStore formatted() {
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    return new RowStateStore(database, MEMORY);
  }

  private Changes nextSlot() {
    Changes any = random.next();
    List<JournalRecord> records = any.records().stream().map(this::withMoves).toList();
    Changes slot = new Changes(any.head(), records, List.of(), List.of(), Map.of());
    model.write(slot);
    slots.add(slot);
    return slot;
  }

  private JournalRecord withMoves(JournalRecord record) {
    List<Effect> effects = new ArrayList<>();
    for (int task = random.below(TASKS); task < TASKS; task += 1 + random.below(TASKS)) {
      Key key = Key.of("t" + task);
      long prior = lastOrders.getOrDefault(key, 0L);
      KeyState state = prior != 0 && random.below(3) == 0 ? KeyState.DELETED : placed();
      effects.add(new Effect(key, state, prior, KeyAge.UNKNOWN, Version.NO_LEASE));
      lastOrders.put(key, state.exists() ? record.order() : 0);
    }
    return JournalRows.with(record, effects);
  }

  private KeyState placed() {
    List<Allocation> allocations =
        Stream.generate(() -> POOLS.get(random.below(POOLS.size())))
            .limit(random.below(4))
            .map(pool -> new Allocation(pool, Amounts.of("cpu=1")))
            .toList();
    return new KeyState.Stored(Value.wrap(new byte[1]), allocations);
  }
}
