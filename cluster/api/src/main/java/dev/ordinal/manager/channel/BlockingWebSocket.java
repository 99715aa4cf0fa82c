package dev.ordinal.manager.channel;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;

/**
 * The client's side of a websocket with binary messages (RFC 6455), on the streams of a socket. The
 * clients of the JDK and of Netty take longer to start than a short command takes to run.
 */
final class BlockingWebSocket {
  private static final int LAST = 0x80;
  private static final int MASKED = 0x80;
  private static final int CONTINUATION = 0;
  private static final int BINARY = 2;
  private static final int PING = 9;
  private static final int PONG = 10;

  /** These lengths say that the real one follows. */
  private static final int LENGTH_IN_2_BYTES = 126;

  private static final int LENGTH_IN_8_BYTES = 127;
  private static final int HEADER_BYTES_MAX = 14;
  private static final int RESPONSE_BYTES_MAX = 16 << 10;

  private final DataInputStream in;
  private final OutputStream out;
  private final SecureRandom random = new SecureRandom();

  BlockingWebSocket(InputStream in, OutputStream out) {
    this.in = new DataInputStream(new BufferedInputStream(in));
    this.out = out;
  }

  /**
   * Asks for the upgrade.
   *
   * @throws ChannelException if a manager refuses
   * @throws IOException if something else answers, such as a proxy whose manager is down
   */
  void shakeHands(URI uri, Map<String, String> headers) throws IOException {
    StringBuilder request = new StringBuilder("GET ");
    request.append(uri.getRawPath()).append('?').append(uri.getRawQuery());
    request.append(" HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n");
    request.append("Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ");
    request.append(Base64.getEncoder().encodeToString(randomBytes(16))).append("\r\n");
    headers.forEach(
        (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    out.write(request.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
    StringBuilder response = new StringBuilder();
    while (response.indexOf("\r\n\r\n", response.length() - 4) < 0) {
      if (response.append((char) in.readUnsignedByte()).length() > RESPONSE_BYTES_MAX) {
        throw new IOException("the answer to the handshake is too long");
      }
    }
    String head = response.toString();
    if (!head.startsWith("HTTP/1.1 101")) {
      throw head.toLowerCase(Locale.ROOT).contains("\r\n" + ChannelSocket.REFUSAL + ":")
          ? new ChannelException("The server refuses the websocket.")
          : new IOException("the answer is " + head.substring(0, head.indexOf("\r\n")));
    }
  }

  /** Sends one message. Thread-safe. */
  void send(byte[] message) throws IOException {
    send(BINARY, message);
  }

  private synchronized void send(int opcode, byte[] payload) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES_MAX + payload.length);
    frame.put((byte) (LAST | opcode));
    if (payload.length < LENGTH_IN_2_BYTES) {
      frame.put((byte) (MASKED | payload.length));
    } else if (payload.length <= 0xffff) {
      frame.put((byte) (MASKED | LENGTH_IN_2_BYTES)).putShort((short) payload.length);
    } else {
      frame.put((byte) (MASKED | LENGTH_IN_8_BYTES)).putLong(payload.length);
    }
    byte[] mask = randomBytes(4);
    frame.put(mask);
    for (int i = 0; i < payload.length; i++) {
      frame.put((byte) (payload[i] ^ mask[i % mask.length]));
    }
    out.write(frame.array(), 0, frame.position());
  }

  /** Waits for the next message, and answers pings meanwhile. It throws at the end. */
  byte[] receive(int bytesMax) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    while (true) {
      int first = in.readUnsignedByte();
      switch (first & ~LAST) {
        case PING -> send(PONG, payload(bytesMax));
        case PONG -> payload(bytesMax);
        case BINARY, CONTINUATION -> {
          message.writeBytes(payload(bytesMax - message.size()));
          if ((first & LAST) != 0) {
            return message.toByteArray();
          }
        }
        default -> throw new EOFException("the server has closed the websocket");
      }
    }
  }

  private byte[] payload(int bytesMax) throws IOException {
    int second = in.readUnsignedByte();
    long length =
        switch (second) {
          case LENGTH_IN_2_BYTES -> in.readUnsignedShort();
          case LENGTH_IN_8_BYTES -> in.readLong();
          default -> second;
        };
    if ((second & MASKED) != 0 || length < 0 || length > bytesMax) {
      throw new IOException("a frame of the server is masked or too long");
    }
    byte[] payload = new byte[(int) length];
    in.readFully(payload);
    return payload;
  }

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
