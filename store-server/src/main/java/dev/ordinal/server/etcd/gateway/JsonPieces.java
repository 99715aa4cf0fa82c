package dev.ordinal.server.etcd.gateway;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.ordinal.server.outbound.LargeMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Prints a {@link LargeMessage} page by page. */
final class JsonPieces {
  private static final ByteString COMMA = ByteString.copyFromUtf8(",");

  private final List<Iterator<ByteString>> parts = new ArrayList<>();

  private JsonPieces() {}

  /**
   * {@code message} in JSON, between {@code before} and {@code after}. The last piece is not empty.
   */
  static Iterator<ByteString> of(String before, LargeMessage message, String after) {
    JsonPieces json = new JsonPieces();
    json.add(before);
    json.add(message);
    json.add(after);
    return Iterators.concat(json.parts.iterator());
  }

  /**
   * Frames {@code body} as one chunk. A chunk starts with its length, so a first pass only counts.
   */
  static Iterator<ByteString> asChunk(Iterable<ByteString> body, HttpReply reply) {
    AtomicLong bytes = new AtomicLong();
    JsonPieces json = new JsonPieces();
    json.parts.add(
        Iterators.transform(
            body.iterator(),
            piece -> {
              bytes.addAndGet(piece.size());
              return ByteString.EMPTY;
            }));
    json.parts.add(
        Iterators.transform(
            Iterators.singletonIterator(bytes),
            total -> ByteString.copyFromUtf8(reply.chunkStart(total.get()))));
    json.parts.add(body.iterator());
    json.add(reply.chunkEnd());
    return Iterators.concat(json.parts.iterator());
  }

  private void add(String text) {
    if (!text.isEmpty()) {
      parts.add(Iterators.singletonIterator(ByteString.copyFromUtf8(text)));
    }
  }

  private void add(LargeMessage message) {
    switch (message) {
      case LargeMessage.Whole(Message whole) -> add(JsonMessages.print(whole).toStringUtf8());
      case LargeMessage.Paged paged -> {
        open(paged.head(), paged.field());
        parts.add(Iterators.transform(paged.pages().iterator(), new Elements()::print));
        close(paged.field());
      }
      case LargeMessage.Nested(Message head, FieldDescriptor field, var elements) -> {
        open(head, field);
        for (int i = 0; i < elements.size(); i++) {
          add(i == 0 ? "" : ",");
          add(elements.get(i));
        }
        close(field);
      }
    }
  }

  private void open(Message head, FieldDescriptor field) {
    String object = JsonMessages.print(head).toStringUtf8();
    String start = object.equals("{}") ? "{" : object.substring(0, object.length() - 1) + ",";
    add(start + '"' + field.getName() + (field.isRepeated() ? "\":[" : "\":"));
  }

  private void close(FieldDescriptor field) {
    add(field.isRepeated() ? "]}" : "}");
  }

  /** Separates the elements of one field over all its pages. */
  private static final class Elements {
    private ByteString separator = ByteString.EMPTY;

    ByteString print(List<? extends Message> page) {
      List<ByteString> texts = new ArrayList<>();
      for (Message element : page) {
        texts.add(separator);
        texts.add(JsonMessages.print(element));
        separator = COMMA;
      }
      return ByteString.copyFrom(texts);
    }
  }
}
