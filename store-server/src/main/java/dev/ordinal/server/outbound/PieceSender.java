package dev.ordinal.server.outbound;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Iterator;

/**
 * One {@link LargeMessage} on its way. A piece is read only when the client has taken the one
 * before. The call must send nothing else meanwhile. For one thread at a time.
 */
public final class PieceSender {
  /** Shorter parts are sent together. */
  private static final int PIECE_BYTES_MIN = 64 << 10;

  /** Bounds the work of one step, because a page may have only a few of the keys that it read. */
  private static final int PARTS_MAX = 16;

  private final CallFlow flow;
  private final PieceWriter writer;
  private final Iterator<ByteString> parts;

  /** The call must have sent its headers. */
  public PieceSender(CallFlow flow, LargeMessage message) {
    this.flow = flow;
    this.writer = flow.pieceWriter();
    this.parts = writer.encode(message);
  }

  /**
   * Sends the next piece. Call it whenever the flow {@link CallFlow#isOpen is open}, until it
   * returns false: the client has then taken the whole message, or the call is closed.
   */
  public boolean step() {
    if (flow.isClosed()) {
      return false;
    }
    if (!flow.isDrained()) {
      return true;
    }
    if (!parts.hasNext()) {
      return false;
    }
    ByteString piece = ByteString.EMPTY;
    for (int i = 0; i < PARTS_MAX && piece.size() < PIECE_BYTES_MIN && parts.hasNext(); i++) {
      piece = piece.concat(parts.next());
    }
    if (!piece.isEmpty()) {
      ByteBuf bytes = Unpooled.wrappedBuffer(piece.toByteArray());
      boolean last = !parts.hasNext();
      flow.sendPiece(piece.size(), written -> writer.write(bytes, last, written));
    }
    return true;
  }
}
