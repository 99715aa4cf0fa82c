package dev.ordinal.agent.runtime;

import dev.ordinal.manager.logs.LogSource;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * Parses the answer of Docker's {@code logs} call with time stamps. Each line begins with its time
 * and a blank. Without a terminal, each is in a frame: its stream, three zeros and its length.
 */
final class DockerLogStream {
  /** Docker splits longer lines. */
  private static final int LINE_BYTES = 16 << 10;

  /** Of Docker. Podman gives local time, and its older versions no fraction. */
  private static final int TIME_BYTES = "2006-01-02T15:04:05.000000000Z ".length();

  private static final int TIME_BYTES_MAX = "2006-01-02T15:04:05.000000000+07:00 ".length();
  private static final int SECOND_BYTES = "2006-01-02T15:04:05".length();
  private static final int HEADER_BYTES = 8;
  private static final int FRAME_BYTES_MAX = 1 << 20;

  private final InputStream body;
  private final boolean hasTerminal;
  private final Runnable beforeWaiting;
  private ByteBuffer buffer = ByteBuffer.allocate(4 * LINE_BYTES).limit(0);

  /** The last time without its fraction. Parsing it for each line would be most of the work. */
  private String secondText = "";

  private Instant second = Instant.EPOCH;

  @SuppressWarnings("ArrayRecordComponent") // Lines are passed on, and never compared.
  record Line(LogSource source, Instant time, byte[] bytes) {}

  /**
   * @param beforeWaiting runs before a read that may block
   */
  DockerLogStream(InputStream body, boolean hasTerminal, Runnable beforeWaiting) {
    this.body = body;
    this.hasTerminal = hasTerminal;
    this.beforeWaiting = beforeWaiting;
  }

  /** Empty: the stream has ended. */
  Optional<Line> next() throws IOException {
    if (!fill(1)) {
      return Optional.empty();
    } else if (hasTerminal) {
      return Optional.of(line(LogSource.STDOUT, unframedLength()));
    }
    require(HEADER_BYTES);
    int stream = buffer.getInt() >>> 24;
    int length = buffer.getInt();
    if (stream != 1 && stream != 2) {
      throw new IOException("Docker reports an error in its log");
    }
    return Optional.of(line(stream == 1 ? LogSource.STDOUT : LogSource.STDERR, length));
  }

  private int unframedLength() throws IOException {
    int timeBytes = timeLength();
    int length = timeBytes;
    while (length < timeBytes + LINE_BYTES && fill(length + 1)) {
      if (buffer.get(buffer.position() + length++) == '\n') {
        break;
      }
    }
    return length;
  }

  /** With the blank that ends it. */
  private int timeLength() throws IOException {
    for (int length = SECOND_BYTES; length <= TIME_BYTES_MAX; length++) {
      require(length);
      if (buffer.get(buffer.position() + length - 1) == ' ') {
        return length;
      }
    }
    throw new IOException("Docker's log has a line without a time");
  }

  private Line line(LogSource source, int length) throws IOException {
    int timeBytes = timeLength();
    if (length < timeBytes || length > FRAME_BYTES_MAX) {
      throw new IOException("Docker's log has a line of " + length + " bytes");
    }
    require(length);
    Instant time = time(new String(take(timeBytes), StandardCharsets.US_ASCII));
    return new Line(source, time, take(length - timeBytes));
  }

  private Instant time(String text) {
    if (text.length() != TIME_BYTES || !text.endsWith("Z ")) {
      return Instant.parse(text.strip());
    } else if (secondText.isEmpty() || !text.startsWith(secondText)) {
      secondText = text.substring(0, SECOND_BYTES);
      second = Instant.parse(secondText + "Z");
    }
    return second.plusNanos(Integer.parseInt(text, SECOND_BYTES + 1, TIME_BYTES - 2, 10));
  }

  private byte[] take(int length) {
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  private void require(int length) throws IOException {
    if (!fill(length)) {
      throw new EOFException("Docker's log ends within a line");
    }
  }

  /** Reads until the buffer has this many bytes; false: the stream ends before. */
  private boolean fill(int length) throws IOException {
    while (buffer.remaining() < length) {
      buffer =
          length > buffer.capacity() ? ByteBuffer.allocate(length).put(buffer) : buffer.compact();
      beforeWaiting.run();
      int count = body.read(buffer.array(), buffer.position(), buffer.remaining());
      buffer.position(buffer.position() + Math.max(count, 0)).flip();
      if (count < 0) {
        return false;
      }
    }
    return true;
  }
}
