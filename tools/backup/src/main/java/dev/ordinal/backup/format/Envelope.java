package dev.ordinal.backup.format;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the content of each piece: compresses it, encrypts it if there is a key, and adds a
 * checksum. The header names the backup and the piece, so a piece is valid only in its own place.
 * The checksum tells damage from a wrong key. Thread-safe.
 */
public final class Envelope {
  public static final int FORMAT = 1;
  public static final int CONTENT_BYTES_MAX = 64 << 20;

  private static final byte[] MAGIC = "ORDINALB".getBytes(StandardCharsets.US_ASCII);
  private static final int CHECKSUM_BYTES = Integer.BYTES;
  private static final int ZSTD_LEVEL = 1;
  private static final byte PLAIN = 0;
  private static final byte AES_GCM = 1;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Magic, format, cipher, backup ID, content length, name length. */
  private static final int FIXED_HEADER_BYTES = MAGIC.length + 2 + 1 + 16 + 4 + 1;

  private final UUID backup;
  private final @Nullable BackupKey key;

  public Envelope(UUID backup, @Nullable BackupKey key) {
    this.backup = backup;
    this.key = key;
  }

  /**
   * The envelope of the backup that {@code piece} belongs to.
   *
   * @param address where the piece is, for messages
   * @throws BackupException if the piece is damaged, or the key does not fit
   */
  public static Envelope of(byte[] piece, String address, @Nullable BackupKey key) {
    Header header = Header.of(piece, address);
    if (header.isEncrypted() && key == null) {
      throw Kind.INVALID.of("%s is encrypted; give its key with --key-file", address);
    }
    if (!header.isEncrypted() && key != null) {
      throw Kind.INVALID.of(
          "%s is not encrypted, but a key was given; leave out --key-file, or use a new"
              + " destination for an encrypted backup",
          address);
    }
    if (key != null) {
      String problem = "wrong key: %s was encrypted with another key than that in --key-file";
      decrypt(piece, header, key, Kind.INVALID.of(problem, address));
    }
    return new Envelope(header.backup(), key);
  }

  /** Whether {@code piece} is intact, and belongs to another backup. */
  public boolean isOfAnother(byte[] piece, String address) {
    return BackupException.unlessDamaged(() -> !Header.of(piece, address).backup().equals(backup))
        .orElse(false);
  }

  public UUID backup() {
    return backup;
  }

  public boolean isEncrypted() {
    return key != null;
  }

  /** The bytes to store under {@code name}. */
  public byte[] seal(String name, byte[] content) {
    if (content.length > CONTENT_BYTES_MAX) {
      throw new IllegalStateException("%s has %d bytes".formatted(name, content.length));
    }
    byte[] salt = new byte[key == null ? 0 : BackupKey.SALT_BYTES];
    RANDOM.nextBytes(salt);
    byte[] label = name.getBytes(StandardCharsets.US_ASCII);
    int start = FIXED_HEADER_BYTES + label.length + salt.length;
    int bound = (int) Zstd.compressBound(content.length);
    byte[] piece = new byte[start + bound + BackupKey.TAG_BYTES + CHECKSUM_BYTES];
    ByteBuffer.wrap(piece)
        .put(MAGIC)
        .putShort((short) FORMAT)
        .put(key == null ? PLAIN : AES_GCM)
        .putLong(backup.getMostSignificantBits())
        .putLong(backup.getLeastSignificantBits())
        .putInt(content.length)
        .put((byte) label.length)
        .put(label)
        .put(salt);
    int body =
        (int) Zstd.compressByteArray(piece, start, bound, content, 0, content.length, ZSTD_LEVEL);
    int end = start + (key == null ? body : encrypt(piece, start, body, key, salt));
    ByteBuffer.wrap(piece).putInt(end, checksum(piece, end));
    return Arrays.copyOf(piece, end + CHECKSUM_BYTES);
  }

  private static int encrypt(byte[] piece, int start, int length, BackupKey key, byte[] salt) {
    try {
      Cipher cipher = key.cipher(Cipher.ENCRYPT_MODE, salt);
      cipher.updateAAD(piece, 0, start);
      return cipher.doFinal(piece, start, length, piece, start);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot encrypt", e);
    }
  }

  /**
   * The content of the piece that is stored under {@code name}.
   *
   * @param address where the piece is, for messages
   * @throws BackupException unless {@link #seal} made these bytes for this name and this backup
   */
  public byte[] open(String name, byte[] piece, String address) {
    Header header = Header.of(piece, address);
    return decompress(body(name, piece, header, address), header.contentBytes(), address);
  }

  /** Throws as {@link #open} does, without the cost of decompressing. */
  public void check(String name, byte[] piece, String address) {
    var _ = body(name, piece, Header.of(piece, address), address);
  }

  private ByteBuffer body(String name, byte[] piece, Header header, String address) {
    if (!header.backup().equals(backup)) {
      throw damaged(address, "it belongs to another backup, " + header.backup());
    }
    if (!header.name().equals(name)) {
      throw damaged(address, "it was written as " + header.name());
    }
    if (header.isEncrypted() != isEncrypted()) {
      throw damaged(address, "it is not encrypted as the rest of the backup is");
    }
    return key == null
        ? ByteBuffer.wrap(piece, header.bytes(), header.bodyBytes(piece))
        : ByteBuffer.wrap(decrypt(piece, header, key, damaged(address, "it was altered")));
  }

  private static byte[] decrypt(
      byte[] piece, Header header, BackupKey key, BackupException ifForged) {
    try {
      Cipher cipher = key.cipher(Cipher.DECRYPT_MODE, header.salt(piece));
      cipher.updateAAD(piece, 0, header.bytes());
      return cipher.doFinal(piece, header.bytes(), header.bodyBytes(piece));
    } catch (AEADBadTagException _) {
      throw ifForged;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot decrypt", e);
    }
  }

  private static byte[] decompress(ByteBuffer body, int contentBytes, String address) {
    byte[] content = new byte[contentBytes];
    try {
      long found =
          Zstd.decompressByteArray(
              content,
              0,
              contentBytes,
              body.array(),
              body.arrayOffset() + body.position(),
              body.remaining());
      if (found != contentBytes) {
        throw damaged(address, "it has %d bytes instead of %d".formatted(found, contentBytes));
      }
      return content;
    } catch (ZstdException e) {
      throw damaged(address, "it cannot be decompressed: " + e.getMessage());
    }
  }

  private static int checksum(byte[] piece, int length) {
    CRC32C crc = new CRC32C();
    crc.update(piece, 0, length);
    return (int) crc.getValue();
  }

  /** The failure for a piece that is not as it was written. */
  public static BackupException damaged(String address, String why) {
    return Kind.DAMAGED.of("%s is damaged: %s", address, why);
  }

  /** The start of a piece whose checksum is right; {@code bytes} is the header's length. */
  private record Header(
      UUID backup, String name, boolean isEncrypted, int contentBytes, int bytes) {
    static Header of(byte[] piece, String address) {
      int end = piece.length - CHECKSUM_BYTES;
      if (end < FIXED_HEADER_BYTES
          || !Arrays.equals(piece, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
        throw damaged(address, "it does not begin as a piece of a backup does");
      }
      if (ByteBuffer.wrap(piece).getInt(end) != checksum(piece, end)) {
        throw damaged(address, "its checksum is wrong");
      }
      try {
        return parse(ByteBuffer.wrap(piece, 0, end).position(MAGIC.length), address);
      } catch (BufferUnderflowException _) {
        throw damaged(address, "its header is incomplete");
      }
    }

    private static Header parse(ByteBuffer in, String address) {
      int format = Short.toUnsignedInt(in.getShort());
      if (format != FORMAT) {
        throw Kind.INVALID.of(
            "%s has format %d, and this version reads format %d; use a newer version of Ordinal",
            address, format, FORMAT);
      }
      byte cipher = in.get();
      UUID backup = new UUID(in.getLong(), in.getLong());
      int contentBytes = in.getInt();
      byte[] name = new byte[Byte.toUnsignedInt(in.get())];
      in.get(name).get(new byte[cipher == AES_GCM ? BackupKey.SALT_BYTES : 0]);
      if ((cipher != PLAIN && cipher != AES_GCM)
          || contentBytes < 0
          || contentBytes > CONTENT_BYTES_MAX) {
        throw damaged(address, "its header is invalid");
      }
      String label = new String(name, StandardCharsets.US_ASCII);
      return new Header(backup, label, cipher == AES_GCM, contentBytes, in.position());
    }

    byte[] salt(byte[] piece) {
      return Arrays.copyOfRange(piece, bytes - BackupKey.SALT_BYTES, bytes);
    }

    int bodyBytes(byte[] piece) {
      return piece.length - CHECKSUM_BYTES - bytes;
    }
  }
}
