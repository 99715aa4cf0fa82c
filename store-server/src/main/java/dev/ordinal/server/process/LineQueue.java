package dev.ordinal.server.process;

import com.google.common.util.concurrent.Monitor;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An output stream that never waits for its reader. A thread of its own passes the text on. Text
 * that finds the queue full is dropped and counted, and the output later says how much is missing.
 */
final class LineQueue extends OutputStream {
  private final PrintStream target;
  private final int bytesMax;
  private final Monitor monitor = new Monitor();
  private final Queue<byte[]> queue = new ArrayDeque<>();
  private final Monitor.Guard hasText = monitor.newGuard(() -> !queue.isEmpty());

  /** A text stays in the queue until it has been written. */
  private final Monitor.Guard isWritten = monitor.newGuard(queue::isEmpty);

  private long bytes;
  private final AtomicLong droppedLines = new AtomicLong();

  /** The dropped lines that the output has mentioned. */
  private long mentionedLines;

  private LineQueue(PrintStream target, int bytesMax) {
    this.target = target;
    this.bytesMax = bytesMax;
  }

  static LineQueue start(PrintStream target, int bytesMax) {
    LineQueue lines = new LineQueue(target, bytesMax);
    Thread.ofPlatform().name("standard-error").daemon().start(lines::passOn);
    return lines;
  }

  long droppedLines() {
    return droppedLines.get();
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] text, int offset, int length) {
    byte[] copy = Arrays.copyOfRange(text, offset, offset + length);
    monitor.enter();
    try {
      if (queue.isEmpty() || bytes + length <= bytesMax) {
        add(copy);
      } else {
        droppedLines.addAndGet(linesIn(copy));
      }
    } finally {
      monitor.leave();
    }
  }

  /** Waits until the queue is empty, but no longer than {@code limit}. */
  void drain(Duration limit) {
    if (monitor.enterWhenUninterruptibly(isWritten, limit)) {
      monitor.leave();
    }
  }

  private void add(byte[] text) {
    queue.add(text);
    bytes += text.length;
  }

  private static long linesIn(byte[] text) {
    long lines = 0;
    for (byte each : text) {
      lines += each == '\n' ? 1 : 0;
    }
    return lines;
  }

  private void passOn() {
    while (true) {
      monitor.enterWhenUninterruptibly(hasText);
      byte[] text = queue.element();
      monitor.leave();
      target.write(text, 0, text.length);
      target.flush();
      monitor.enter();
      try {
        removeWritten();
      } finally {
        monitor.leave();
      }
    }
  }

  private void removeWritten() {
    bytes -= queue.remove().length;
    long unmentioned = droppedLines.get() - mentionedLines;
    if (queue.isEmpty() && unmentioned > 0) {
      String notice =
          "ordinal: %d lines of this log were dropped, because nothing read them\n"
              .formatted(unmentioned);
      add(notice.getBytes(StandardCharsets.UTF_8));
      mentionedLines += unmentioned;
    }
  }
}
