package dev.ordinal.server.outbound;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/** A protobuf message of known length, whose bulk is read only while it is sent. */
public sealed interface LargeMessage {
  /** The length of its encoding. */
  long bytes();

  /** A part that is in memory. */
  record Whole(Message message) implements LargeMessage {
    @Override
    public long bytes() {
      return message.getSerializedSize();
    }
  }

  /**
   * The fields of {@code head}, and one more field whose elements come in pages.
   *
   * @param fieldBytes of all elements with their tags and lengths, see {@link #elementBytes}
   * @param pages each of about 1 MiB, or empty. Every iteration must give the same elements, and at
   *     least one
   */
  record Paged(
      Message head,
      FieldDescriptor field,
      long fieldBytes,
      Iterable<? extends List<? extends Message>> pages)
      implements LargeMessage {
    @Override
    public long bytes() {
      return head.getSerializedSize() + fieldBytes;
    }
  }

  /** The fields of {@code head}, and one more field with at least one element. */
  record Nested(Message head, FieldDescriptor field, List<LargeMessage> elements)
      implements LargeMessage {
    @Override
    public long bytes() {
      return head.getSerializedSize()
          + elements.stream().mapToLong(each -> elementBytes(each.bytes())).sum();
    }
  }

  /** The length of a message inside another, as a field with a number below 16. */
  static long elementBytes(long messageBytes) {
    return 1 + CodedOutputStream.computeUInt64SizeNoTag(messageBytes) + messageBytes;
  }
}
