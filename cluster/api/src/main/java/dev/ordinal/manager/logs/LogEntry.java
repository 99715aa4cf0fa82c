package dev.ordinal.manager.logs;

import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * A line of output.
 *
 * @param task its ID; empty for a notice about no single task
 * @param container its name; empty for a notice about no single container
 * @param time when the agent or Docker read it
 * @param position the number of bytes that the container has written up to the end of this entry; 0
 *     for a notice of a manager
 * @param bytes unchanged and with the line break; without one, a piece of a long or unfinished line
 */
@SuppressWarnings("ArrayRecordComponent") // Entries are passed on, and never compared.
public record LogEntry(
    String task, String container, LogSource source, Instant time, long position, byte[] bytes) {
  /** Longer lines are split into pieces. */
  public static final int BYTES_MAX = 16 << 10;

  /** A remark of Ordinal. */
  public static LogEntry notice(String task, String container, Instant time, String text) {
    byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
    return new LogEntry(task, container, LogSource.NOTICE, time, 0, bytes);
  }

  /** Whether it ends with a line break. */
  public boolean endsLine() {
    return bytes.length > 0 && bytes[bytes.length - 1] == '\n';
  }

  /** The bytes as UTF-8, without the line break. Control characters are not escaped. */
  public String text() {
    return new String(bytes, 0, bytes.length - (endsLine() ? 1 : 0), StandardCharsets.UTF_8);
  }
}
