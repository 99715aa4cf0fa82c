package dev.ordinal.manager.logs;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/**
 * Sends entries over a channel, many in a message. For one thread at a time.
 *
 * <p>An entry is its source (a byte), its time in nanoseconds and its position (longs), and then
 * its task, container and bytes, each after its length (an unsigned short).
 */
public final class LogWriter {
  private static final int FIXED_BYTES = 1 + 2 * Long.BYTES + 3 * Short.BYTES;

  private final MessageChannel channel;
  private final ByteBuffer batch = ByteBuffer.allocate(MessageChannel.MESSAGE_BYTES_MAX);

  public LogWriter(MessageChannel channel) {
    this.channel = channel;
  }

  /** Adds an entry. It may wait here until {@link #flush}. */
  public void write(LogEntry entry) throws ChannelException, InterruptedException {
    byte[] task = entry.task().getBytes(StandardCharsets.UTF_8);
    byte[] container = entry.container().getBytes(StandardCharsets.UTF_8);
    if (batch.remaining() < FIXED_BYTES + task.length + container.length + entry.bytes().length) {
      flush();
    }
    batch.put((byte) entry.source().code());
    batch.putLong(Instant.EPOCH.until(entry.time(), ChronoUnit.NANOS)).putLong(entry.position());
    batch.putShort((short) task.length).put(task);
    batch.putShort((short) container.length).put(container);
    batch.putShort((short) entry.bytes().length).put(entry.bytes());
  }

  public void flush() throws ChannelException, InterruptedException {
    if (batch.position() > 0) {
      channel.send(Arrays.copyOf(batch.array(), batch.position()));
      batch.clear();
    }
  }
}
