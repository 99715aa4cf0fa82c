package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** From feature level 0.3 on, a value is stored once, and only who wants it reads it. */
@Tag("journal")
class ValueLayoutIT {
  private static final int KEYS = 200;
  private static final int VALUE_BYTES = 1_000;
  private static final PageLimit EVERYTHING = new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE);
  private static final Command UPGRADE =
      new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3));

  private final RecordingDatabase database = new RecordingDatabase();
  private RowStateStore store = formatted(database, StateMemory.SMALL);
  private Journal journal = Journal.openWithoutThreads(store);

  @Test
  void aPutReadsNothingAfterARestart() {
    upgrade();
    putAll("a");
    store.checkpoint();
    restart();
    assertThat(store.loadIndex()).isFalse();
    assertThat(store.index().isComplete()).isTrue();
    var _ = database.takeRead();

    putAll("b");
    Commands.apply(journal, Commands.put("new", "v"), Commands.delete("k1"), Commands.delete("no"));
    store.checkpoint();
    assertThat(database.takeRead()).isEmpty();
  }

  @Test
  void aRestartLeavesTheLookupsOfOverwrittenKeysToTheNextCheckpoint() {
    upgrade();
    long first = putAll("a");
    store.checkpoint();
    ScanPage before = store.scan(KeyRange.EVERYTHING, first, EVERYTHING);
    putAll("b");
    store.save();
    var _ = database.takeRead();

    store = new RowStateStore(database, StateMemory.SMALL);
    assertThat(database.takeRead()).doesNotContain(StateFamily.NEWEST);
    store.checkpoint();

    assertThat(store.scan(KeyRange.EVERYTHING, first, EVERYTHING)).isEqualTo(before);
    assertThat(store.referencedBytes()).isEqualTo(KEYS * VALUE_BYTES);
  }

  @Test
  void keysAreCountedAndListedWithoutTheirValues() {
    upgrade();
    long first = putAll("a");
    store.checkpoint();
    putAll("b");
    Commands.apply(journal, Commands.delete("k1"));
    store.checkpoint();
    var _ = database.takeRead();

    assertThat(journal.reader().count(KeyRange.EVERYTHING, first)).isEqualTo(KEYS);
    assertThat(journal.reader().scanKeys(KeyRange.EVERYTHING, first, KEYS).entries())
        .hasSize(KEYS)
        .allMatch(entry -> entry.header().valueBytes() == VALUE_BYTES);
    assertThat(journal.reader().count(KeyRange.EVERYTHING, first + KEYS + 1)).isEqualTo(KEYS - 1);
    assertThat(database.takeRead()).doesNotContain(StateFamily.JOURNAL, StateFamily.VALUES);
    assertThat(bytesIn(StateFamily.NEWEST) + bytesIn(StateFamily.SUPERSEDED))
        .isLessThan(KEYS * 100);
  }

  /** The keys k0 to k199 were written in another order than that of the scan. */
  @Test
  void aScanOfUncachedValuesUsesACursorInsteadOfLookups() {
    upgrade();
    long last = putAll("a");
    ScanPage written = store.scan(KeyRange.EVERYTHING, last, EVERYTHING);
    store.checkpoint();
    restart();
    int before = database.lookups();

    assertThat(store.scan(KeyRange.EVERYTHING, last, EVERYTHING)).isEqualTo(written);
    assertThat(database.lookups() - before).isLessThan(KEYS / 20);
  }

  /** Each record has one key of the range, and 60 KB of other values. */
  @Test
  void aScanOfScatteredValuesGivesUpItsCursor() {
    upgrade();
    for (int record = 0; record < KEYS; record++) {
      Operation[] puts = new Operation[60];
      int number = record;
      Arrays.setAll(puts, i -> new Operation.Put(Key.of(i + "/" + number), value("a", i), true));
      Commands.apply(journal, Commands.submit(puts));
    }
    store.checkpoint();
    restart();
    int before = database.lookups();

    assertThat(store.scan(KeyRange.under(Key.of("30/")), Long.MAX_VALUE, EVERYTHING).rows())
        .hasSize(KEYS)
        .allMatch(row -> row.version().state().equals(new KeyState.Stored(value("a", 30))));
    assertThat(database.lookups() - before).isGreaterThan(KEYS * 9 / 10);
  }

  @Test
  void aKeyIsSaidToBeInMemoryOnlyIfItsLookupReadsNothing() {
    upgrade();
    long last = putAll("a");
    store.checkpoint();
    restart();
    assertThat(store.loadIndex()).isFalse();
    Key key = Key.of("k1");
    assertThat(store.isInMemory(key, last)).isFalse();
    assertThat(store.get(key, last)).isNotNull();
    Commands.apply(journal, Commands.put("k2", "v".repeat(VALUE_BYTES)));
    var _ = database.takeRead();

    assertThat(List.of(key, Key.of("k2")))
        .allMatch(each -> store.isInMemory(each, last + 1) && store.get(each, last + 1) != null);
    assertThat(store.isInMemory(Key.of("k2"), last)).as("a superseded version").isFalse();
    assertThat(database.takeRead()).isEmpty();
  }

  @Test
  void droppingThePastLeavesEachPresentValueOnce() {
    upgrade();
    putAll("a");
    dropThePast();
    long last = putAll("b");
    ScanPage before = store.scan(KeyRange.EVERYTHING, last, EVERYTHING);
    dropThePast();
    restart();

    assertThat(store.scan(KeyRange.EVERYTHING, last, EVERYTHING)).isEqualTo(before);
    assertThat(bytesIn(StateFamily.JOURNAL)).isZero();
    assertThat(bytesIn(StateFamily.VALUES)).isEqualTo(KEYS * (Long.BYTES + VALUE_BYTES));
    assertThat(store.referencedBytes()).isEqualTo(KEYS * VALUE_BYTES);

    Commands.apply(
        journal, Commands.submit(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true)));
    dropThePast();
    assertThat(bytesIn(StateFamily.VALUES)).isZero();
    assertThat(store.referencedBytes()).isZero();
  }

  @Test
  void aBusyStoreWaitsAndThenCopiesOnlyWhatIsLive() {
    upgrade();
    for (String round : List.of("a", "b", "c")) {
      putAll(round);
    }
    raiseFloor();
    assertThat(store.collect(store.head().order().order())).isTrue();
    long _ = store.flush();
    assertThat(bytesIn(StateFamily.JOURNAL)).isGreaterThan(3 * KEYS * VALUE_BYTES);
    assertThat(bytesIn(StateFamily.VALUES)).isZero();

    dropThePast();
    assertThat(bytesIn(StateFamily.JOURNAL)).isZero();
    assertThat(bytesIn(StateFamily.VALUES)).isEqualTo(KEYS * (Long.BYTES + VALUE_BYTES));
  }

  @Test
  void droppingALongPastCopiesNoValueThatItSupersedes() {
    upgrade();
    for (String round : List.of("a", "b", "c", "d", "e")) {
      putAll(round);
    }
    raiseFloor();
    store = new RowStateStore(database, new StateMemory(2 << 20, 1 << 20, 0, 0, 64 << 10));
    store.checkpoint();
    assertThat(store.collect(store.head().order().order())).isTrue();
    store.moveAllValues();

    assertThat(database.writes().stream().flatMap(rows -> rows.edits().stream()))
        .filteredOn(edit -> edit.family() == StateFamily.VALUES)
        .hasSize(KEYS);
  }

  @Test
  void ofALargeTransactionOnlyTheSurvivingValuesAreCopied() {
    upgrade();
    putTogether("a", KEYS);
    putTogether("b", KEYS - 2);
    Commands.apply(journal, Commands.delete("k0"), Commands.delete("k" + (KEYS - 1)));
    ScanPage before = store.scan(KeyRange.EVERYTHING, Long.MAX_VALUE, EVERYTHING);
    dropThePast();
    restart();

    assertThat(store.scan(KeyRange.EVERYTHING, Long.MAX_VALUE, EVERYTHING)).isEqualTo(before);
    assertThat(database.writes().stream().flatMap(rows -> rows.edits().stream()))
        .filteredOn(edit -> edit.family() == StateFamily.VALUES)
        .hasSize(KEYS - 2);
  }

  @Test
  void recordsWithoutSurvivorsAreReadOnce() {
    upgrade();
    putTogether("a", KEYS);
    Commands.apply(
        journal, Commands.submit(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true)));
    store.save();
    long collected = store.head().order().order();
    ValueLayout layout = new ValueLayout(0, 0, 0);
    ValueMover mover = new ValueMover(database, 1 << 20);
    assertThat(mover.step(layout, collected, 0)).isNotNull();
    var _ = database.takeRead();

    ValueMover.Step step = Objects.requireNonNull(mover.step(layout, collected, 0));
    assertThat(step.movedThrough()).isEqualTo(collected);
    assertThat(step.rows().isEmpty()).isTrue();
    assertThat(database.takeRead()).isEmpty();
  }

  @Test
  void aMovedValueIsDeletedEvenIfItsSuccessorIsNeverMoved() {
    upgrade();
    putTogether("a", KEYS);
    dropThePast();
    putTogether("b", KEYS);
    Commands.apply(
        journal, Commands.submit(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true)));
    dropThePast();

    assertThat(bytesIn(StateFamily.VALUES)).isZero();
  }

  @Test
  void valuesAreMovedEvenIfRecordsAreCollectedFasterThanTheyAreSurveyed() {
    upgrade();
    ValueLayout layout = new ValueLayout(0, 0, 0);
    ValueMover mover = new ValueMover(database, 32 << 10);
    ValueMover.Step step = null;
    for (int i = 0; i < 10 && (step == null || step.movedThrough() == 0); i++) {
      long collected = putAll("a");
      store.save();
      step = mover.step(layout, collected, 0);
    }

    assertThat(Objects.requireNonNull(step).movedThrough()).isPositive();
  }

  @Test
  void aRestartWithLessMemoryWritesBackWhatDoesNotFit() {
    long first = putAll("a");
    putAll("b");
    store.save();
    ScanPage before = store.scan(KeyRange.EVERYTHING, first, EVERYTHING);
    assertThat(bytesIn(StateFamily.NEWEST)).isZero();
    store = new RowStateStore(database, new StateMemory(2 << 20, 1 << 20, 0, 0, 8 << 10));

    assertThat(bytesIn(StateFamily.NEWEST)).isGreaterThan(KEYS * VALUE_BYTES);
    assertThat(store.scan(KeyRange.EVERYTHING, first, EVERYTHING)).isEqualTo(before);
  }

  @Test
  void oneValueOfALargeTransactionIsInASmallRow() {
    upgrade();
    putTogether("a", KEYS);
    var records = store.recordsAfter(0, 1);
    store.checkpoint();
    restart();

    assertThat(store.recordsAfter(0, 1)).isEqualTo(records);
    assertThat(store.recordsAfter(1, 1)).isEmpty();
    assertThat(store.scan(KeyRange.EVERYTHING, 1, EVERYTHING).rows())
        .map(row -> row.version())
        .isEqualTo(records.getFirst().effects().stream().map(each -> each.version(1)).toList());
    assertThat(database.writes().stream().flatMap(rows -> rows.edits().stream()))
        .allMatch(edit -> edit.value().length < 2 * JournalRows.ROW_BYTES);
  }

  /** Format 7 is level 0.3 with values in their rows, and a head without a compaction mark. */
  @Test
  void aStateOfFormatSevenGoesOn() {
    long old = putAll("a");
    Version before = store.get(Key.of("k1"), old);
    store.checkpoint();
    Commands.apply(journal, UPGRADE);
    byte[] head = MetaBytes.encode(store.head());
    byte[] owner = MetaBytes.encode(RandomSlots.OWNER, FeatureLevel.V0_3);
    database.write(
        new RowBatch()
            .put(StateFamily.META, MetaBytes.OWNER_ROW, ByteBuffer.wrap(owner).putInt(0, 7).array())
            .put(StateFamily.META, MetaBytes.HEAD_ROW, Arrays.copyOf(head, head.length - 8)));
    restart();
    assertThat(store.head().settings().level()).isEqualTo(FeatureLevel.V0_3);

    putAll("b");
    store.checkpoint();
    restart();
    assertThat(store.get(Key.of("k1"), old)).isNotNull().isEqualTo(before);
    assertThat(MetaBytes.format(StateDirectory.required(database, MetaBytes.OWNER_ROW)))
        .isEqualTo(8);
  }

  /** Version 0.2 would report the family as damage, and could not follow a reference. */
  @Test
  void belowTheLevelNothingOfFormatEightIsWritten(@TempDir Path dir) throws RocksDBException {
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    for (boolean upgrades : new boolean[] {false, true}) {
      store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.SMALL);
      journal = Journal.openWithoutThreads(store);
      if (upgrades) {
        upgrade();
      }
      putAll("a");
      dropThePast();
      journal.close();
      assertThat(RocksDatabase.familyNames(dir).contains("values")).isEqualTo(upgrades);
      try (RocksDatabase files = RocksDatabase.open(dir, StateMemory.SMALL)) {
        assertThat(files.get(StateFamily.NEWEST, Key.of("k1").bytes()))
            .matches(row -> ReferenceBytes.isReference(row) == upgrades);
      }
    }
  }

  @Test
  void aTenthOfTheMemoryGivesTheSameAnswers() {
    int keys = 4_000;
    RowStateStore ample = withMemory(400 << 10);
    RowStateStore tenth = withMemory(40 << 10);
    List<Journal> both =
        List.of(Journal.openWithoutThreads(ample), Journal.openWithoutThreads(tenth));
    both.forEach(each -> Commands.apply(each, UPGRADE));
    SplittableRandom random = new SplittableRandom(1);
    for (int slot = 0; slot < 200; slot++) {
      Command[] commands = new Command[50];
      Arrays.setAll(commands, _ -> putOrDelete("k" + random.nextInt(keys), random.nextInt(200)));
      assertThat(Commands.apply(both.getLast(), commands))
          .isEqualTo(Commands.apply(both.getFirst(), commands));
      ample.save();
      tenth.save();
    }

    assertThat(ample.index().isComplete()).isTrue();
    assertThat(tenth.index().isComplete()).isFalse();
    assertThat(tenth.head()).isEqualTo(ample.head());
    for (long order = ample.head().order().order(); order > 0; order -= 2_500) {
      assertThat(tenth.scan(KeyRange.EVERYTHING, order, EVERYTHING))
          .isEqualTo(ample.scan(KeyRange.EVERYTHING, order, EVERYTHING));
      List<Key> all = IntStream.range(0, keys).mapToObj(key -> Key.of("k" + key)).toList();
      for (Key key : all) {
        assertThat(tenth.get(key, order)).isEqualTo(ample.get(key, order));
      }
    }
  }

  private static Command putOrDelete(String key, int length) {
    return length < 50 ? Commands.delete(key) : Commands.put(key, "v".repeat(length));
  }

  private static RowStateStore withMemory(int bytes) {
    RowStateStore store =
        formatted(new MemoryDatabase(), new StateMemory(2 << 20, 1 << 20, bytes, bytes, bytes));
    assertThat(store.loadIndex()).isFalse();
    return store;
  }

  private static RowStateStore formatted(StateDatabase database, StateMemory memory) {
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    return new RowStateStore(database, memory);
  }

  private void restart() {
    store = new RowStateStore(database, StateMemory.SMALL);
    journal = Journal.openWithoutThreads(store);
  }

  private void upgrade() {
    Commands.apply(journal, UPGRADE);
    store.save();
  }

  /** Returns the last order ID. */
  private long putAll(String round) {
    for (int key = 0; key < KEYS; key++) {
      Commands.apply(
          journal, Commands.submit(new Operation.Put(Key.of("k" + key), value(round, key), true)));
    }
    return store.head().order().order();
  }

  /** Writes the first {@code keys} keys in one transaction. */
  private void putTogether(String round, int keys) {
    Operation[] puts = new Operation[keys];
    Arrays.setAll(puts, key -> new Operation.Put(Key.of("k" + key), value(round, key), true));
    Commands.apply(journal, Commands.submit(puts));
  }

  private static Value value(String round, int key) {
    return Value.of(round.repeat(VALUE_BYTES - 4) + "%04d".formatted(key));
  }

  private void raiseFloor() {
    Commands.apply(journal, new Command.Retain(new RetentionChange.MoveFloor(Long.MAX_VALUE)));
    store.save();
  }

  private void dropThePast() {
    raiseFloor();
    long through = Math.min(store.head().retention().floor(), store.head().horizon().order());
    boolean _ = store.collect(through);
    boolean _ = store.collect(through); // By now the store is no longer busy.
    long _ = store.flush();
  }

  private long bytesIn(StateFamily family) {
    long[] bytes = {0};
    database.scan(
        family,
        new byte[0],
        null,
        (_, value) -> {
          bytes[0] += value.length;
          return true;
        });
    return bytes[0];
  }
}
