package dev.ordinal.server.outbound;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.util.Iterator;

/** Writes one message of a call in pieces. The client sees an ordinary message. */
public interface PieceWriter {
  /**
   * The bytes of {@code message} on the wire. Each step reads at most one page, and may give an
   * empty piece. Only {@code next} reads.
   */
  Iterator<ByteString> encode(LargeMessage message);

  /** {@code written} runs when the piece has left the replica's memory, or was dropped. */
  void write(ByteBuf piece, boolean last, Runnable written);
}
