package dev.ordinal.agent.output;

import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.OutputRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The output of one container. A position is a count of bytes since its first start. */
public interface ReadableLog {
  /** The position after the last entry. */
  long end();

  /** The position of the first entry at or after a time; 0 if dropped entries may be meant too. */
  long positionAt(long millis) throws IOException;

  /** The position where the last lines before {@code until} begin; 0 if there are too few. */
  long startOfLast(OutputRequest.Tail tail, long until) throws IOException;

  /**
   * Some entries from {@code position} on; none at the end. A notice stands for dropped entries.
   */
  List<LogEntry> read(long position) throws IOException;

  /**
   * Waits for a short time, unless there are entries at {@code position}.
   *
   * @return false if there are none, and the container does not run
   */
  boolean awaitMore(long position) throws InterruptedException;

  /** A notice about output after {@link #end} that could not be stored. */
  default Optional<LogEntry> pendingLoss() {
    return Optional.empty();
  }
}
