package dev.ordinal.manager.channel;

import com.google.protobuf.ByteString;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.TerminalSize;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * A message on the channel of an {@link ExecRequest}. Its first byte is its type. The agent sends
 * {@link Started} first and {@link Exit} last. The command is killed if the channel closes before.
 */
public sealed interface ExecMessage {
  /** The most bytes of input or output in one message. */
  int DATA_BYTES_MAX = 32 << 10;

  /** From a manager with access keys, before all else: random bytes to sign. */
  record Challenge(ByteString nonce) implements ExecMessage {}

  /** From the caller: its answer to the {@link Challenge}. */
  record Proof(ByteString signature) implements ExecMessage {}

  /** From the caller: standard input. */
  record Input(ByteString bytes) implements ExecMessage {}

  /** From the caller: the end of standard input. */
  record InputEnd() implements ExecMessage {}

  /** From the caller: the size of its terminal. */
  record Resize(TerminalSize size) implements ExecMessage {}

  /** From the agent: the command runs in the container that {@code place} describes. */
  record Started(String place) implements ExecMessage {}

  /** From the agent: standard output, or all output to a terminal. */
  record Output(ByteString bytes) implements ExecMessage {}

  /** From the agent: standard error. */
  record ErrorOutput(ByteString bytes) implements ExecMessage {}

  /** From the agent: the exit code; 128 plus the number of a signal that ended the command. */
  record Exit(int code) implements ExecMessage {}

  default byte[] toBytes() {
    return switch (this) {
      case Challenge(var nonce) -> typed('c', nonce);
      case Proof(var signature) -> typed('p', signature);
      case Input(var bytes) -> typed('i', bytes);
      case InputEnd _ -> typed('z', ByteString.EMPTY);
      case Resize(TerminalSize(int columns, int rows)) ->
          typed('r', number(columns).concat(number(rows)));
      case Started(var place) -> typed('s', ByteString.copyFromUtf8(place));
      case Output(var bytes) -> typed('o', bytes);
      case ErrorOutput(var bytes) -> typed('e', bytes);
      case Exit(int code) -> typed('x', number(code));
    };
  }

  private static byte[] typed(char type, ByteString body) {
    return ByteString.copyFrom(new byte[] {(byte) type}).concat(body).toByteArray();
  }

  private static ByteString number(int value) {
    return ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
  }

  /**
   * Reads the result of {@link #toBytes}.
   *
   * @throws EcsException if it is malformed
   */
  static ExecMessage parse(byte[] message) {
    ByteBuffer body = ByteBuffer.wrap(message);
    try {
      return switch (body.get()) {
        case 'c' -> new Challenge(ByteString.copyFrom(body));
        case 'p' -> new Proof(ByteString.copyFrom(body));
        case 'i' -> new Input(ByteString.copyFrom(body));
        case 'z' -> new InputEnd();
        case 'r' -> new Resize(new TerminalSize(body.getInt(), body.getInt()));
        case 's' -> new Started(ByteString.copyFrom(body).toStringUtf8());
        case 'o' -> new Output(ByteString.copyFrom(body));
        case 'e' -> new ErrorOutput(ByteString.copyFrom(body));
        case 'x' -> new Exit(body.getInt());
        default -> throw EcsException.client("A message has the unknown type %d.", message[0]);
      };
    } catch (BufferUnderflowException cut) {
      throw EcsException.client("A message of %d bytes is too short.", message.length);
    }
  }
}
