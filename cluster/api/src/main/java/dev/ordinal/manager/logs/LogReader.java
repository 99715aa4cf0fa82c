package dev.ordinal.manager.logs;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.MessageChannel;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** Receives what a {@link LogWriter} sends. One thread reads, and any thread may close. */
public final class LogReader implements AutoCloseable {
  private final MessageChannel channel;
  private ByteBuffer batch = ByteBuffer.allocate(0);

  public LogReader(MessageChannel channel) {
    this.channel = channel;
  }

  /**
   * Asks a manager for output. The caller needs the right to read clusters.
   *
   * @throws ChannelException if no manager answers, or the caller is not admitted
   */
  public static LogReader open(ManagerChannels managers, LogQuery query)
      throws ChannelException, InterruptedException {
    return new LogReader(managers.open(LogQuery.KIND, query));
  }

  /**
   * Waits for the next entry; empty: there are no more.
   *
   * @throws ChannelException if the query is refused, or output cannot be fetched
   */
  public Optional<LogEntry> next() throws ChannelException, InterruptedException {
    while (!batch.hasRemaining()) {
      Optional<byte[]> message = channel.receive();
      if (message.isEmpty()) {
        return Optional.empty();
      }
      batch = ByteBuffer.wrap(message.get());
    }
    try {
      LogSource source = LogSource.of(batch.get());
      Instant time = Instant.EPOCH.plusNanos(batch.getLong());
      long position = batch.getLong();
      return Optional.of(new LogEntry(text(), text(), source, time, position, bytes()));
    } catch (BufferUnderflowException malformed) {
      throw new ChannelException("A log entry cannot be read; upgrade this program.");
    }
  }

  /** Whether {@link #next} returns an entry without waiting. If not, it is time to flush. */
  public boolean isReady() {
    return batch.hasRemaining() || channel.hasMessage();
  }

  private String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  private byte[] bytes() {
    byte[] bytes = new byte[Short.toUnsignedInt(batch.getShort())];
    batch.get(bytes);
    return bytes;
  }

  @Override
  public void close() {
    channel.close();
  }
}
