package dev.ordinal.journal.store;

import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Verifies RocksDB's immutable files: tables ({@code .sst}) and blob files ({@code .blob}). */
public final class TableFile {
  private static final String ROWS = ".sst";
  private static final String VALUES = ".blob";

  private TableFile() {}

  /** Whether this is the name of a table or a blob file. */
  public static boolean isNamed(String name) {
    return name.endsWith(ROWS) || name.endsWith(VALUES);
  }

  /** Lists the blob files of a folder, live or not. */
  static List<Path> blobsIn(Path dir) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files.filter(file -> file.toString().endsWith(VALUES)).toList();
    }
  }

  /**
   * Reads all of {@code table} and describes any corruption. Null if it is intact or was deleted.
   *
   * @throws StorageFailure if the file cannot be opened now, or has a newer format. It may still be
   *     intact
   */
  public static @Nullable String damage(Path table) {
    String damage =
        table.toString().endsWith(VALUES) ? damageOfContent(table) : damageOfRows(table, true);
    return damage != null && Files.exists(table) ? "%s: %s".formatted(table, damage) : null;
  }

  /** With {@code direct}, bypasses the page cache. Not every file system supports that. */
  private static @Nullable String damageOfRows(Path table, boolean direct) {
    try (Options options = new Options().setUseDirectReads(direct);
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(table.toString());
      reader.verifyChecksum();
      return null;
    } catch (RocksDBException e) {
      return switch (Trouble.of(e)) {
        case DAMAGED, MISSING -> String.valueOf(e.getMessage());
        case NEWER_FORMAT -> throw unknown(StorageFailure.Kind.NEWER_FORMAT, table, e);
        case REFUSED -> {
          if (direct) {
            yield damageOfRows(table, false);
          }
          String unreadable = damageOfContent(table);
          if (unreadable == null) {
            throw unknown(StorageFailure.Kind.STORAGE, table, e);
          }
          yield unreadable;
        }
      };
    }
  }

  /** A read error in a file that could be opened counts as corruption. */
  private static @Nullable String damageOfContent(Path table) {
    try (InputStream content = Files.newInputStream(table)) {
      return damageOfContent(table, content);
    } catch (IOException e) {
      if (Files.exists(table)) {
        throw unknown(StorageFailure.Kind.STORAGE, table, e);
      }
      return null;
    }
  }

  private static @Nullable String damageOfContent(Path table, InputStream content) {
    try {
      if (table.toString().endsWith(VALUES)) {
        return BlobFile.damage(content, Files.size(table));
      }
      content.transferTo(OutputStream.nullOutputStream());
      return null;
    } catch (IOException e) {
      return "it cannot be read: " + e.getMessage();
    }
  }

  private static StorageFailure unknown(StorageFailure.Kind kind, Path table, Exception cause) {
    return new StorageFailure(kind, "cannot check %s: %s".formatted(table, cause), cause);
  }
}
