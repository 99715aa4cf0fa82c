package dev.ordinal.journal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * SHA-256 over the canonical encoding: big-endian numbers and length-prefixed bytes. It is
 * independent of protobuf, so that a change of the wire format cannot change a digest.
 */
final class Canonical {
  private final MessageDigest sha256;

  /** Gathers small pieces, which would be slow to hash one by one. */
  private final ByteBuffer buffer = ByteBuffer.allocate(4 << 10);

  Canonical() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  Canonical add(byte number) {
    room(Byte.BYTES).put(number);
    return this;
  }

  Canonical add(int number) {
    room(Integer.BYTES).putInt(number);
    return this;
  }

  Canonical add(long number) {
    room(Long.BYTES).putLong(number);
    return this;
  }

  Canonical add(Key key) {
    return add(key.bytes());
  }

  Canonical add(byte[] bytes) {
    add(bytes.length);
    if (bytes.length <= buffer.remaining()) {
      buffer.put(bytes);
    } else {
      drain();
      sha256.update(bytes);
    }
    return this;
  }

  Canonical add(String text) {
    return add(text.getBytes(UTF_8));
  }

  /** The digest of what was added since the last call. */
  Digest finish() {
    drain();
    return Digest.wrap(sha256.digest());
  }

  private ByteBuffer room(int bytes) {
    if (buffer.remaining() < bytes) {
      drain();
    }
    return buffer;
  }

  private void drain() {
    sha256.update(buffer.flip());
    buffer.clear();
  }
}
