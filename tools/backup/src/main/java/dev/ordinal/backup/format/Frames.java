package dev.ordinal.backup.format;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The content of a piece with rows or changes: encoded messages, each after its length. */
public final class Frames {
  /** A piece is written once it has this size. */
  private static final int FULL_BYTES = 4 << 20;

  private final List<byte[]> messages = new ArrayList<>();
  private int bytes;

  public void add(byte[] message) {
    messages.add(message);
    bytes += Integer.BYTES + message.length;
  }

  public boolean isEmpty() {
    return messages.isEmpty();
  }

  public boolean isFull() {
    return bytes >= FULL_BYTES;
  }

  public byte[] content() {
    ByteBuffer content = ByteBuffer.allocate(bytes);
    messages.forEach(message -> content.putInt(message.length).put(message));
    return content.array();
  }

  /**
   * The messages in {@code content}. They share its bytes.
   *
   * @param address where the piece is, for messages
   */
  public static <M> List<M> parse(byte[] content, Parser<M> parser, String address) {
    List<M> parsed = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(content);
    while (in.hasRemaining()) {
      int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw Envelope.damaged(address, "a message is cut off");
      }
      parsed.add(message(in.slice(in.position(), length), parser, address));
      in.position(in.position() + length);
    }
    return parsed;
  }

  /** Parses one message without copying its bytes, which must not change afterwards. */
  public static <M> M message(ByteBuffer bytes, Parser<M> parser, String address) {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
    in.enableAliasing(true);
    try {
      return parser.parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw Envelope.damaged(address, "a message cannot be parsed: " + e.getMessage());
    }
  }
}
