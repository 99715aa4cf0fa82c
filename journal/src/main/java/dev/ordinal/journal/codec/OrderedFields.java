package dev.ordinal.journal.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a protobuf message whose fields are in ascending order, as protobuf's own encoders write
 * them. The caller requests the fields in that order, and gets the default for an absent one. An
 * unknown or misplaced field causes an {@link IOException} at the end of its message.
 */
final class OrderedFields {
  private static final byte[] EMPTY = {};

  private final CodedInputStream in;

  /** The tag of the next field; 0 at the end of the message. */
  private int tag;

  /** Reads the fields of an embedded message. */
  interface Reader<T> {
    T read() throws IOException;
  }

  OrderedFields(byte[] message) throws IOException {
    in = CodedInputStream.newInstance(message);
    tag = in.readTag();
  }

  /** The number of the next field; 0: there is none. */
  int next() {
    return WireFormat.getTagFieldNumber(tag);
  }

  private boolean isNext(int field, int wireType) {
    return tag == (field << 3 | wireType);
  }

  long uint64(int field) throws IOException {
    return isNext(field, WireFormat.WIRETYPE_VARINT) ? taken(in.readUInt64()) : 0;
  }

  long sint64(int field) throws IOException {
    return CodedInputStream.decodeZigZag64(uint64(field));
  }

  long fixed64(int field) throws IOException {
    return isNext(field, WireFormat.WIRETYPE_FIXED64) ? taken(in.readFixed64()) : 0;
  }

  byte[] bytes(int field) throws IOException {
    return isDelimited(field) ? taken(in.readByteArray()) : EMPTY;
  }

  String text(int field) throws IOException {
    return isDelimited(field) ? taken(in.readStringRequireUtf8()) : "";
  }

  private boolean isDelimited(int field) {
    return isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }

  private long taken(long value) throws IOException {
    tag = in.readTag();
    return value;
  }

  private <T> T taken(T value) throws IOException {
    tag = in.readTag();
    return value;
  }

  /** The embedded message in the next field. */
  <T> T message(Reader<T> reader) throws IOException {
    if (!isDelimited(next())) {
      throw new InvalidProtocolBufferException("field " + next() + " is no message");
    }
    int outer = in.pushLimit(in.readRawVarint32());
    tag = in.readTag();
    T message = reader.read();
    end();
    in.popLimit(outer);
    return taken(message);
  }

  /** All messages of a repeated field. */
  <T> List<T> messages(int field, Reader<T> reader) throws IOException {
    if (next() != field) {
      return List.of();
    }
    T first = message(reader);
    if (next() != field) {
      return List.of(first);
    }
    List<T> all = new ArrayList<>();
    all.add(first);
    while (next() == field) {
      all.add(message(reader));
    }
    return all;
  }

  /** Throws if a field is left. */
  void end() throws IOException {
    if (tag != 0) {
      throw new InvalidProtocolBufferException("field " + next() + " is unknown or out of order");
    }
  }
}
