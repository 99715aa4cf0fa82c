package dev.ordinal.manager.output;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** The entries for one caller, from many threads. */
final class CallerOutput {
  private final MessageChannel channel;
  private final LogWriter writer;

  /** Fair, so that a container that floods leaves the others their turn. */
  private final ReentrantLock turn = new ReentrantLock(true);

  CallerOutput(MessageChannel channel) {
    this.channel = channel;
    this.writer = new LogWriter(channel);
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  /** Sends entries, and waits while the caller does not read. */
  void send(List<LogEntry> entries) throws ChannelException, InterruptedException {
    turn.lockInterruptibly();
    try {
      for (LogEntry entry : entries) {
        writer.write(entry);
      }
      writer.flush();
    } finally {
      turn.unlock();
    }
  }

  /** Sends a remark about no single task. */
  void notice(String text) throws ChannelException, InterruptedException {
    send(List.of(LogEntry.notice("", "", Instant.now(), text)));
  }
}
