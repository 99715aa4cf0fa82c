package dev.ordinal.manager.channel;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The types of frames. A frame is one binary websocket message: type, channel ID and payload. */
enum ChannelFrame {
  /** Opens a channel; the payload is a {@link ChannelRequest}. */
  OPEN('O'),
  /** One message. */
  DATA('D'),
  /** The receiver has consumed this many bytes (an int), so the sender may send as many more. */
  CREDIT('C'),
  /** The sender sends no more messages, but still receives. */
  FINISH('F'),
  /** Ends both directions. The payload is the reason of a failure in UTF-8, or empty. */
  CLOSE('X');

  static final int HEADER_BYTES = 1 + Integer.BYTES;

  private final byte code;

  ChannelFrame(char code) {
    this.code = (byte) code;
  }

  /** Empty: a type of a later version. */
  static Optional<ChannelFrame> of(byte code) {
    return Arrays.stream(values()).filter(type -> type.code == code).findFirst();
  }

  byte[] encode(int channel, byte[] payload) {
    return ByteBuffer.allocate(HEADER_BYTES + payload.length)
        .put(code)
        .putInt(channel)
        .put(payload)
        .array();
  }
}
