package dev.ordinal.journal.store;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the checksums of a blob file, in which RocksDB keeps large values. RocksDB has no check
 * that reads a whole one. Numbers are little-endian, and checksums are masked as in RocksDB's other
 * files.
 *
 * <pre>
 *   header   magic u32, version u32, family u32, flags u8, compression u8, expiration 2 u64
 *   record   key length u64, value length u64, expiration u64, crc32c of these,
 *            crc32c of key and value, key, value
 *   footer   magic u32, number of records u64, expiration 2 u64, crc32c of these
 * </pre>
 */
final class BlobFile {
  private static final int MAGIC = 0x00248F37;
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 30;
  private static final int RECORD_BYTES_MIN = 32;
  private static final int FOOTER_BYTES = 32;
  private static final int MASK = 0xA282EAD8;

  private final InputStream content;
  private final byte[] piece = new byte[64 << 10];

  /** The number of unread bytes. */
  private long left;

  private BlobFile(InputStream content, long bytes) {
    this.content = content;
    this.left = bytes;
  }

  /** Describes the corruption in a file of {@code bytes} bytes. Returns null if it is intact. */
  static @Nullable String damage(InputStream content, long bytes) throws IOException {
    return new BlobFile(content, bytes).damage();
  }

  private @Nullable String damage() throws IOException {
    if (left < HEADER_BYTES + FOOTER_BYTES) {
      return "the file is truncated after %d bytes".formatted(left);
    }
    ByteBuffer header = take(HEADER_BYTES);
    if (header.getInt(0) != MAGIC || header.getInt(4) != VERSION) {
      return "invalid blob file header";
    }
    long records = 0;
    while (left > FOOTER_BYTES) {
      if (!isNextRecordWhole()) {
        return "checksum mismatch in blob record %d".formatted(records + 1);
      }
      records++;
    }
    ByteBuffer footer = take(FOOTER_BYTES);
    boolean whole =
        footer.getInt(0) == MAGIC && footer.getLong(4) == records && isSealed(footer, 28);
    return whole ? null : "invalid footer after %d blob records".formatted(records);
  }

  private boolean isNextRecordWhole() throws IOException {
    if (left < RECORD_BYTES_MIN + FOOTER_BYTES) {
      return false;
    }
    ByteBuffer header = take(RECORD_BYTES_MIN);
    long bytes = header.getLong(0) + header.getLong(8);
    int expected = header.getInt(28);
    if (!isSealed(header, 24) || bytes < 0 || bytes > left - FOOTER_BYTES) {
      return false;
    }
    CRC32C crc = new CRC32C();
    for (; bytes > piece.length; bytes -= piece.length) {
      crc.update(take(piece.length));
    }
    crc.update(take((int) bytes));
    return masked(crc) == expected;
  }

  /** Reads {@code length} bytes, at most 64 KiB. The result is valid until the next call. */
  private ByteBuffer take(int length) throws IOException {
    if (content.readNBytes(piece, 0, length) < length) {
      throw new EOFException("unexpected end of file");
    }
    left -= length;
    return ByteBuffer.wrap(piece, 0, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether the checksum at {@code end} matches the bytes before it. */
  private static boolean isSealed(ByteBuffer bytes, int end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, end));
    return masked(crc) == bytes.getInt(end);
  }

  private static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), 15) + MASK;
  }
}
