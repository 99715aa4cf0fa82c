package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The index of deadlines on disk. */
class ExpiryRowsTest {
  private static final int ROWS = TombstoneMeter.SKIPPED_MAX;

  @TempDir private Path dir;

  @Test
  void readersSoonStopPassingTheRowsThatHaveEnded() throws RocksDBException {
    try (RocksDatabase database = RocksDatabase.create(dir.resolve("state"), StateMemory.SMALL);
        Options options = new Options().setCreateIfMissing(true);
        RocksDB counting = RocksDB.open(options, dir.resolve("counting").toString())) {
      change(database, ROWS, true);
      change(database, ROWS, false);

      assertThat(skippedByReading(database, counting)).isEqualTo(ROWS);
      while (skippedByReading(database, counting) > 0) {
        Thread.onSpinWait(); // until the compaction in the background has ended
      }
    }
  }

  /** RocksDB counts for each thread, across all databases. */
  private static long skippedByReading(RocksDatabase database, RocksDB counting) {
    TombstoneMeter meter = new TombstoneMeter(counting);
    assertThat(ExpiryRows.first(database, Expiry.FIRST, 1)).isEmpty();
    return meter.skipped();
  }

  @Test
  void spaceIsReservedForTheRowsThatHaveYetToEnd() throws RocksDBException {
    try (RocksDatabase database = RocksDatabase.create(dir.resolve("state"), StateMemory.SMALL)) {
      change(database, ROWS, true);
      database.flush();
      long reserved = database.size().expiryBytes();
      assertThat(reserved).isGreaterThan(3L * ROWS * key(0).length());

      change(database, ROWS / 2, false);
      database.flush();
      assertThat(database.size().expiryBytes()).isEqualTo(reserved / 2);
    }
  }

  /** Release 0.9.0 would report the family as damage, unless the format tells it to stop. */
  @Test
  void theFormatRisesBeforeTheFirstEntryIsWritten() {
    RecordingDatabase database = new RecordingDatabase();
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    RowStateStore store = new RowStateStore(database, StateMemory.SMALL);
    List<Command> slot =
        List.of(
            new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_10)),
            Commands.submit(new Operation.Put(key(0), Value.of(""), true, new Tenure.Limited(9))));
    store.write(StateMachine.open(store).apply(1, Commands.entryHash(1), slot).changes());
    long _ = store.flush();

    int kept = 0;
    while (ExpiryRows.first(database.afterCrash(kept + 1), Expiry.FIRST, 1).isEmpty()) {
      kept++;
    }
    MemoryDatabase left = database.afterCrash(kept);
    assertThat(MetaBytes.format(StateDirectory.required(left, MetaBytes.OWNER_ROW))).isEqualTo(13);

    RowStateStore restarted = new RowStateStore(left, StateMemory.SMALL);
    restarted.write(StateMachine.open(restarted).apply(1, Commands.entryHash(1), slot).changes());
    long _ = restarted.flush();
    assertThat(restarted.head()).isEqualTo(store.head());
    assertThat(restarted.latest(key(0))).isEqualTo(store.latest(key(0)));
  }

  private static void change(RocksDatabase database, int count, boolean isAdded) {
    RowBatch rows = new RowBatch();
    for (int i = 0; i < count; i++) {
      ExpiryRows.change(new Expiry(i, key(i)), isAdded, rows);
    }
    database.write(rows);
  }

  private static Key key(int number) {
    return Key.of("row/" + (ROWS + number));
  }
}
