package dev.ordinal.client.internal.placer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.ordinal.proto.store.v1.PlaceCall;
import java.util.List;

/**
 * Limits a call to half of the parts and keys that the store allows in a frame. A frame with more
 * would end the stream, with all other calls.
 */
final class CallParts {
  private static final int PARTS_MAX = 1 << 16;
  private static final int KEYS_MAX = 1 << 18;

  private int parts;
  private int keys;

  private CallParts() {}

  /** Throws {@link IllegalArgumentException} if the encoded call has too many. */
  static void check(ByteString call) {
    CallParts found = new CallParts();
    try {
      found.count(PlaceCall.parseFrom(call));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
    if (found.parts > PARTS_MAX) {
      throw new IllegalArgumentException(
          "the call has %d tasks, demands, guards and writes; give at most %d"
              .formatted(found.parts, PARTS_MAX));
    }
    if (found.keys > KEYS_MAX) {
      throw new IllegalArgumentException(
          "the call lists %d machines and pools; give at most %d, or use a selector"
              .formatted(found.keys, KEYS_MAX));
    }
  }

  private void count(Object value) {
    if (value instanceof Message message) {
      message.getAllFields().values().forEach(this::count);
    } else if (value instanceof List<?> list && list.getFirst() instanceof Message) {
      parts += list.size();
      list.forEach(this::count);
    } else if (value instanceof List<?> list) {
      keys += list.size();
    }
  }
}
