package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Garbage leaves a disk that has little space. */
class FamilyFilesTest {
  private static final long MIB = 1L << 20;
  private static final byte ROWS = 32;

  private RocksDB database;
  private FamilyFiles files;
  private long freeBytes;

  @BeforeEach
  void writeTwoMebibytes(@TempDir Path dir) throws RocksDBException {
    database = RocksDB.open(dir.toString());
    files = new FamilyFiles(database, database.getDefaultColumnFamily(), () -> freeBytes);
    byte[] value = new byte[64 << 10];
    new Random(1).nextBytes(value);
    for (byte row = 0; row < ROWS; row++) {
      database.put(new byte[] {row}, value);
    }
    flush();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void aPurgeWaitsForRoomForTheLiveRowsOnly() throws RocksDBException {
    for (byte row = 1; row < ROWS; row++) {
      database.delete(new byte[] {row});
    }
    flush();
    files.purge();
    assertThat(bytes()).isGreaterThan(2 * MIB);
    assertThat(files.canResumePurge()).isFalse();

    freeBytes = 17 * MIB;
    assertThat(files.canResumePurge()).isTrue();
    files.purge();
    assertThat(bytes()).isLessThan(MIB);
    assertThat(files.canResumePurge()).isFalse();
  }

  @Test
  void aSmallTableOfThePastNeedsLittleRoomToGo() throws RocksDBException {
    freeBytes = 20 * MIB;
    files.drop(new byte[] {0}, new byte[] {ROWS});
    files.dropLeftovers();
    assertThat(bytes()).isZero();
  }

  private void flush() throws RocksDBException {
    try (FlushOptions options = new FlushOptions()) {
      database.flush(options);
    }
  }

  private long bytes() {
    return database.getColumnFamilyMetaData().size();
  }
}
