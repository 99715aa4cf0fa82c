package dev.ordinal.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * RocksDB's list of its tables. RocksDB loops for ever if a record there has the type of a recycled
 * write-ahead file, and one wrong bit can cause that. It notices all other damage itself.
 */
public final class Manifest {
  /** No record reaches over the end of a block. */
  private static final int BLOCK_BYTES = 32 << 10;

  /** Checksum u32, length u16, type u8; little-endian. */
  private static final int HEADER_BYTES = 7;

  private static final int LENGTH_AT = 4;
  private static final int TYPE_AT = 6;
  private static final Set<Integer> RECYCLED_TYPES = Set.of(5, 6, 7, 8, 11, 131);

  private Manifest() {}

  /** Throws what RocksDB throws for damage, if it would never finish opening {@code dir}. */
  public static void check(Path dir) throws RocksDBException {
    try {
      String name = Files.readString(dir.resolve("CURRENT"), StandardCharsets.ISO_8859_1).strip();
      Path file = dir.resolve(name);
      try (InputStream in = Files.newInputStream(file)) {
        for (byte[] block = in.readNBytes(BLOCK_BYTES);
            block.length > 0;
            block = in.readNBytes(BLOCK_BYTES)) {
          check(file, ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN));
        }
      }
    } catch (IOException | InvalidPathException _) {
      // RocksDB meets the same fault, and says what it is.
    }
  }

  private static void check(Path file, ByteBuffer block) throws RocksDBException {
    int at = 0;
    while (at + HEADER_BYTES <= block.limit()) {
      int type = Byte.toUnsignedInt(block.get(at + TYPE_AT));
      if (RECYCLED_TYPES.contains(type)) {
        String text = file + " has a record of type " + type + ", which no manifest has";
        throw new RocksDBException(
            text, new Status(Status.Code.Corruption, Status.SubCode.None, text));
      }
      at += HEADER_BYTES + Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
    }
  }
}
