package dev.ordinal.manager.channel;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Joins the parts in which a websocket of the JDK delivers a binary message. */
public final class FrameAssembler {
  private final ChannelMultiplexer channels;
  private ByteArrayOutputStream frame = new ByteArrayOutputStream();

  public FrameAssembler(ChannelMultiplexer channels) {
    this.channels = channels;
  }

  /** Keeps only enough of an oversized frame to have its channel fail. */
  public void add(ByteBuffer part, boolean isLast) {
    int room = ChannelMultiplexer.FRAME_BYTES_MAX + 1 - frame.size();
    byte[] bytes = new byte[Math.min(part.remaining(), room)];
    part.get(bytes);
    frame.writeBytes(bytes);
    if (isLast) {
      byte[] whole = frame.toByteArray();
      frame = new ByteArrayOutputStream(); // An idle connection keeps no buffer.
      channels.received(whole);
    }
  }
}
