package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

/** The files of a real RocksDB that is flushed often. */
@Tag("journal")
class TableMergerIT {
  private static final int SMALL = 10;
  private static final int LARGE = 20_000;
  private static final int FLUSHES = 100;

  @TempDir private Path dir;
  private RocksDatabase database;

  @BeforeEach
  void create() throws RocksDBException {
    database = RocksDatabase.create(dir, StateMemory.SMALL);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @ParameterizedTest
  @CsvSource({
    "JOURNAL, 10",
    "JOURNAL, 20000",
    "SUPERSEDED, 20000",
    "NEWEST, 20000",
    "SESSION, 10",
    "LEASE, 10"
  })
  void ascendingRowsEndUpInFewFiles(StateFamily family, int valueBytes) {
    for (int i = 1; i <= FLUSHES; i++) {
      flush(new RowBatch().put(family, row(1, i), value(i, valueBytes)));
    }
    int filesPerFlush = valueBytes == SMALL ? 1 : 2;

    awaitFewerFilesThan(30 * filesPerFlush);
    for (int i = 1; i <= FLUSHES; i++) {
      assertThat(database.get(family, row(1, i))).isEqualTo(value(i, valueBytes));
    }
  }

  @Test
  void mergedRecordsAreStillDroppedByGeneration() {
    Generations generations = Generations.initial(0).beginning(31).beginning(61);
    flush(new RowBatch().put(StateFamily.META, MetaBytes.GENERATIONS_ROW, generations.encode()));
    for (int order = 1; order <= 90; order++) {
      flush(new RowBatch().put(StateFamily.JOURNAL, JournalRows.key(order), value(order, SMALL)));
    }
    awaitFewerFilesThan(35);

    database.dropFiles(StateFamily.JOURNAL, JournalRows.key(0), JournalRows.key(30));

    eventually(() -> assertThat(firstOrder(StateFamily.JOURNAL)).isEqualTo(31));
  }

  /** The flushes overlap, so RocksDB itself compacts them. */
  @Test
  void supersededVersionsAreDroppedByGenerationWithTheirBlobFiles() {
    for (int order = 0; order < 60; order++) {
      long generation = 1 + order / 10 * 10L;
      RowBatch rows = new RowBatch();
      for (String key : List.of("a", "z")) {
        byte[] row = SupersededRow.key(generation, Key.of(key), order);
        rows.put(StateFamily.SUPERSEDED, row, value(order, LARGE));
      }
      flush(rows);
    }

    database.dropFiles(StateFamily.SUPERSEDED, JournalRows.key(0), SupersededRow.end(40));

    eventually(() -> {
      assertThat(firstOrder(StateFamily.SUPERSEDED)).isEqualTo(41);
      assertThat(bytes()).isLessThan(70 * LARGE);
    });
  }

  @Test
  void theLastFlushesAreDroppedThoughNoMoreFollow() {
    flush(new RowBatch().put(StateFamily.JOURNAL, JournalRows.key(1), value(1, LARGE)));

    database.dropFiles(StateFamily.JOURNAL, JournalRows.key(0), JournalRows.key(1));

    eventually(() -> assertThat(database.tables()).isEmpty());
  }

  @Test
  void deletedValuesLeaveTheDiskThoughNoMoreWritesFollow() {
    RowBatch puts = new RowBatch();
    RowBatch deletions = new RowBatch();
    for (int i = 0; i < 1_000; i++) {
      puts.put(StateFamily.NEWEST, row(1, i), value(i, LARGE));
      deletions.delete(StateFamily.NEWEST, row(1, i));
    }
    flush(puts);
    assertThat(bytes()).isGreaterThan(1_000L * LARGE);

    flush(deletions);

    eventually(() -> assertThat(bytes()).isLessThan(LARGE));
  }

  @Test
  void aStartDeletesTheBlobFileOfAnInterruptedCompactionAndNoOther() throws Exception {
    flush(new RowBatch().put(StateFamily.JOURNAL, JournalRows.key(1), value(1, LARGE)));
    database.close();
    byte[] whole = Files.readAllBytes(TableFile.blobsIn(dir).getFirst());
    Path unfinished = Files.write(dir.resolve("000900.blob"), Arrays.copyOf(whole, LARGE / 2));

    database = RocksDatabase.open(dir, StateMemory.SMALL);

    assertThat(unfinished).doesNotExist();
    assertThat(database.get(StateFamily.JOURNAL, JournalRows.key(1))).isEqualTo(value(1, LARGE));
  }

  private void flush(RowBatch rows) {
    database.write(rows);
    database.flush();
  }

  /** The tables that RocksDB moves out of level 0 after a round wait for the next flush. */
  private void awaitFewerFilesThan(int files) {
    eventually(() -> {
      database.flush();
      assertThat(database.tables()).hasSizeLessThan(files);
    });
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }

  private long firstOrder(StateFamily family) {
    try (StateDatabase.Cursor cursor = database.cursor(family, null)) {
      assertThat(cursor.seek(new byte[0])).isTrue();
      return ByteBuffer.wrap(cursor.row()).getLong();
    }
  }

  private long bytes() {
    return database.tables().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  private static byte[] row(long first, long second) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(second).array();
  }

  private static byte[] value(int seed, int bytes) {
    byte[] value = new byte[bytes];
    new Random(seed).nextBytes(value);
    return value;
  }
}
