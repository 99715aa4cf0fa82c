package dev.ordinal.server.wire;

import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Reads a gRPC message as a byte array, without parsing it.
 *
 * @param bytesMax limits decompression: at most one byte more is unpacked
 */
public record BytesMarshaller(int bytesMax) implements MethodDescriptor.Marshaller<byte[]> {
  /** For messages whose size was already checked. */
  public BytesMarshaller() {
    this(Integer.MAX_VALUE - 1);
  }

  /** A stream whose array {@link #parse} can take back without a copy. */
  private static final class Whole extends ByteArrayInputStream implements KnownLength {
    Whole(byte[] bytes) {
      super(bytes);
    }

    byte[] bytes() {
      return buf;
    }
  }

  @Override
  public InputStream stream(byte[] value) {
    return new Whole(value);
  }

  @Override
  public byte[] parse(InputStream stream) {
    if (stream instanceof Whole whole) {
      return whole.bytes();
    }
    try {
      byte[] bytes = new byte[stream.available()];
      int read = stream.readNBytes(bytes, 0, bytes.length);
      int next = stream.read();
      if (next < 0) {
        return read == bytes.length ? bytes : Arrays.copyOf(bytes, read);
      }
      ByteArrayOutputStream unpacked = new ByteArrayOutputStream();
      unpacked.write(bytes, 0, read);
      unpacked.write(next);
      unpacked.write(stream.readNBytes(Math.max(0, bytesMax - read)));
      return unpacked.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("a received message is in memory", e);
    }
  }
}
