package dev.ordinal.client.internal.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** One ASN.1 value in DER (X.690). The JDK has no public API for it. */
final class Der {
  static final int INTEGER = 0x02;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;

  /** The tag {@code [0]} of an optional field. */
  static final int FIELD_0 = 0xA0;

  private static final int LONG_FORM = 0x80;
  private static final int LENGTH_BYTES_MAX = 3;

  private final int tag;
  private final byte[] content;

  private Der(int tag, byte[] content) {
    this.tag = tag;
    this.content = content;
  }

  /** The values that follow each other in {@code bytes}; none if they are malformed. */
  static List<Der> parse(byte[] bytes) {
    List<Der> values = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      while (in.hasRemaining()) {
        int tag = Byte.toUnsignedInt(in.get());
        byte[] content = new byte[length(in)];
        in.get(content);
        values.add(new Der(tag, content));
      }
    } catch (BufferUnderflowException malformed) {
      return List.of();
    }
    return Collections.unmodifiableList(values);
  }

  private static int length(ByteBuffer in) {
    int first = Byte.toUnsignedInt(in.get());
    if (first < LONG_FORM) {
      return first;
    }
    if (first - LONG_FORM > LENGTH_BYTES_MAX) {
      throw new BufferUnderflowException();
    }
    byte[] digits = new byte[first - LONG_FORM];
    in.get(digits);
    return new BigInteger(1, digits).intValue();
  }

  /** The encoding of a value whose content is {@code parts}, one after the other. */
  static byte[] encode(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length < LONG_FORM) {
      out.write(length);
    } else {
      int digits = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
      out.write(LONG_FORM + digits);
      for (int digit = digits - 1; digit >= 0; digit--) {
        out.write(length >>> (digit * Byte.SIZE));
      }
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  int tag() {
    return tag;
  }

  byte[] content() {
    return content.clone();
  }
}
