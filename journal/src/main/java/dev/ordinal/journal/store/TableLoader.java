package dev.ordinal.journal.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Bulk-loads ascending rows into an empty column family. It writes table files and moves them into
 * the lowest level, so each row is written once, and never compacted.
 */
final class TableLoader implements AutoCloseable {
  private static final long FILE_BYTES = 64L << 20;

  private final RocksDB database;
  private final ColumnFamilyHandle family;
  private final Options options;
  private final EnvOptions environment = new EnvOptions().setBytesPerSync(1 << 20);
  private final List<String> files = new ArrayList<>();
  private @Nullable SstFileWriter writer;
  private long bytes;

  /** Takes ownership of {@code options}, which must be those of {@code family}. */
  TableLoader(RocksDB database, ColumnFamilyHandle family, Options options) {
    this.database = database;
    this.family = family;
    this.options = options;
  }

  void put(byte[] row, byte[] value) throws RocksDBException {
    SstFileWriter file = writer;
    if (file == null) {
      file = new SstFileWriter(environment, options);
      writer = file;
      files.add(Path.of(database.getName(), "loaded-" + files.size()).toString());
      file.open(files.getLast());
    }
    file.put(row, value);
    bytes += row.length + value.length;
    if (bytes >= FILE_BYTES) {
      endFile();
    }
  }

  private void endFile() throws RocksDBException {
    try (SstFileWriter file = writer) {
      writer = null;
      bytes = 0;
      if (file != null) {
        file.finish();
      }
    }
  }

  /** Makes the rows part of the database, durably. */
  void finish() throws RocksDBException {
    endFile();
    if (!files.isEmpty()) {
      try (IngestExternalFileOptions moving = new IngestExternalFileOptions()) {
        database.ingestExternalFile(family, files, moving.setMoveFiles(true));
      }
    }
  }

  @Override
  public void close() {
    if (writer != null) {
      writer.close();
    }
    environment.close();
    options.close();
  }
}
