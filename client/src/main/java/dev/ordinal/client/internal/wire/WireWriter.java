package dev.ordinal.client.internal.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes protobuf's wire format into a growing array. Protobuf's own writer must know the length of
 * a nested message in advance, which takes a tree of message objects and a pass over it. This one
 * leaves one byte for the length, and moves the message if that turns out to be too little.
 */
public final class WireWriter {
  /** Of a tag and a number together. */
  private static final int FIELD_BYTES_MAX = 15;

  /** Spare capacity after a large value, for the lengths and the small fields that follow. */
  private static final int SPARE_BYTES = 64;

  private byte[] buffer = new byte[SPARE_BYTES];
  private int size;

  /** A field of the type {@code uint32} or {@code uint64}, or an enum. */
  public void unsigned(int field, long value) {
    tag(field, WireFormat.WIRETYPE_VARINT);
    size = varint(size, value);
  }

  /** A field of the type {@code sint32} or {@code sint64}. */
  public void signed(int field, long value) {
    unsigned(field, CodedOutputStream.encodeZigZag64(value));
  }

  public void bool(int field, boolean value) {
    unsigned(field, value ? 1 : 0);
  }

  void fixed64(int field, long value) {
    tag(field, WireFormat.WIRETYPE_FIXED64);
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      buffer[size++] = (byte) (value >>> shift);
    }
  }

  public void string(int field, String value) {
    bytes(field, value.getBytes(StandardCharsets.UTF_8));
  }

  public void key(int field, Key key) {
    bytes(field, Internals.array(key));
  }

  private void bytes(int field, byte[] value) {
    header(field, value.length);
    reserve(value.length);
    System.arraycopy(value, 0, buffer, size, value.length);
    size += value.length;
  }

  public void bytes(int field, ByteString value) {
    header(field, value.size());
    reserve(value.size());
    value.copyTo(buffer, size);
    size += value.size();
  }

  /** What precedes {@code length} bytes of a field. */
  public void header(int field, int length) {
    tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    size = varint(size, length);
  }

  /** Begins a nested message. Pass the result to {@link #end}. */
  public int begin(int field) {
    header(field, 0);
    return size;
  }

  public void end(int begun) {
    int length = size - begun;
    int shift = CodedOutputStream.computeUInt32SizeNoTag(length) - 1;
    if (shift > 0) {
      reserve(shift);
      System.arraycopy(buffer, begun, buffer, begun + shift, length);
      size += shift;
    }
    varint(begun - 1, length);
  }

  /** All that was written. The writer must not be used afterwards. */
  public ByteString finish() {
    return UnsafeByteOperations.unsafeWrap(buffer, 0, size);
  }

  private void tag(int field, int wireType) {
    reserve(FIELD_BYTES_MAX);
    size = varint(size, field << RecordDecoder.TAG_SHIFT | wireType);
  }

  /** Returns where it ends. */
  private int varint(int from, long value) {
    int at = from;
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      buffer[at++] = (byte) (rest | 0x80);
    }
    buffer[at] = (byte) rest;
    return at + 1;
  }

  private void reserve(int bytes) {
    if (bytes > buffer.length - size) {
      Limits.checkPartialSize(size);
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + bytes + SPARE_BYTES));
    }
  }
}
