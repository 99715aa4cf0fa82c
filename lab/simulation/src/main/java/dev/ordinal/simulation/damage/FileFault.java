package dev.ordinal.simulation.damage;

import dev.ordinal.simulation.conditions.Chance;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Kinds of damage to a file. */
enum FileFault {
  FLIPPED_BIT,
  /** The end of the file was not written. */
  LOST_END,
  /** A page was written to the wrong place. */
  MISDIRECTED_PAGE,
  UNREADABLE_PAGE,
  /** The latest writes are lost. */
  OLD_CONTENT,
  MISSING;

  static final List<FileFault> ALL = List.of(values());

  private static final int PAGE_BYTES = 4096;

  /**
   * Damages {@code file}, which must not be empty.
   *
   * @param older an older copy of the file; need not exist
   */
  void strike(Path file, Path older, Chance chance) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      long last = bytes.length() - 1;
      switch (this) {
        case FLIPPED_BIT -> {
          long at = chance.between(0, last);
          bytes.seek(at);
          int was = bytes.read();
          bytes.seek(at);
          bytes.write(was ^ 1 << chance.between(0, Byte.SIZE - 1));
        }
        case LOST_END -> bytes.setLength(chance.between(0, last));
        case MISDIRECTED_PAGE -> {
          int lastPage = Math.toIntExact(last / PAGE_BYTES);
          byte[] page = new byte[PAGE_BYTES];
          bytes.seek((long) PAGE_BYTES * chance.between(0, lastPage));
          int read = bytes.read(page);
          bytes.seek((long) PAGE_BYTES * chance.between(0, lastPage));
          bytes.write(page, 0, read);
        }
        case UNREADABLE_PAGE -> {
          bytes.seek(PAGE_BYTES * chance.between(0, last / PAGE_BYTES));
          bytes.write(new byte[PAGE_BYTES]);
        }
        case OLD_CONTENT -> {
          if (Files.exists(older)) {
            Files.copy(older, file, StandardCopyOption.REPLACE_EXISTING);
          }
        }
        case MISSING -> Files.delete(file);
      }
    }
  }
}
