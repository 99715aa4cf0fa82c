package dev.ordinal.agent.output;

import dev.ordinal.manager.logs.LogSource;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Chunks of output that are written together. For one thread. */
public final class OutputBatch {
  /** The longest chunk. */
  public static final int BYTES_MAX = Segment.CHUNK_BYTES_MAX;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final List<Segment.Chunk> chunks = new ArrayList<>();

  /** Adds whole lines, or a piece of one. */
  public OutputBatch add(LogSource source, Instant time, byte[] buffer, int from, int until) {
    if (until > from) {
      bytes.write(buffer, from, until - from);
      chunks.add(
          new Segment.Chunk(Instant.EPOCH.until(time, ChronoUnit.NANOS), bytes.size(), source));
    }
    return this;
  }

  /** Adds a remark of the agent. */
  public OutputBatch addNotice(Instant time, String text) {
    byte[] line = (text + "\n").getBytes(StandardCharsets.UTF_8);
    return add(LogSource.NOTICE, time, line, 0, line.length);
  }

  public boolean isFull() {
    return bytes.size() + chunks.size() * Segment.RECORD_BYTES >= BYTES_MAX;
  }

  ByteArrayOutputStream bytes() {
    return bytes;
  }

  /** Their ends are offsets in {@link #bytes}. */
  List<Segment.Chunk> chunks() {
    return chunks;
  }

  void clear() {
    bytes.reset();
    chunks.clear();
  }
}
