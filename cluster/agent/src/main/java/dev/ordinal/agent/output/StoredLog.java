package dev.ordinal.agent.output;

import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.OutputRequest;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads the files of a container without delaying its writer, which may delete them meanwhile. */
record StoredLog(String task, String container, ContainerLog log) implements ReadableLog {
  private static final int BLOCK_BYTES = 64 << 10;

  private interface Reading<T> {
    T from(List<Segment> segments) throws IOException;
  }

  /** Reads again if a segment was dropped during the attempt. */
  private <T> T consistently(Reading<T> reading) throws IOException {
    while (true) {
      List<Segment> segments = written();
      try {
        return reading.from(segments);
      } catch (FileNotFoundException missing) {
        if (first(written()) == first(segments)) {
          throw missing;
        }
      }
    }
  }

  private List<Segment> written() {
    return log.segments().stream().filter(segment -> segment.length() > 0).toList();
  }

  private long first(List<Segment> segments) {
    return segments.isEmpty() ? log.end() : segments.getFirst().start();
  }

  @Override
  public long end() {
    return log.end();
  }

  @Override
  public long positionAt(long millis) throws IOException {
    long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    long end = log.end();
    boolean isAfterAll =
        log.lastTime().map(last -> last.toEpochMilli() < millis).orElse(millis > 0);
    return isAfterAll ? end : consistently(segments -> positionAt(segments, nanos));
  }

  private long positionAt(List<Segment> segments, long nanos) throws IOException {
    for (Segment segment : segments) {
      if (segment.lastNanos() >= nanos) {
        long position = segment.positionAt(nanos);
        return position == first(segments) ? 0 : position;
      }
    }
    return 0;
  }

  @Override
  public long startOfLast(OutputRequest.Tail tail, long until) throws IOException {
    if (tail.lines() == 0) {
      return until;
    }
    return consistently(segments -> {
      LineCount count = new LineCount(tail, until);
      for (Segment segment : segments.reversed()) {
        // The last byte ends the last line, whatever it is.
        int to = Math.clamp(until - 1 - segment.start(), 0, segment.length());
        for (; to > 0; to -= BLOCK_BYTES) {
          int from = Math.max(0, to - BLOCK_BYTES);
          if (count.reachesLimit(segment.bytes(from, to), segment.start() + from)) {
            return count.start;
          }
        }
      }
      return 0L;
    });
  }

  /** Counts lines backwards. */
  private static final class LineCount {
    private final OutputRequest.Tail tail;
    private final long until;
    private long start;
    private int lines;

    LineCount(OutputRequest.Tail tail, long until) {
      this.tail = tail;
      this.until = until;
    }

    boolean reachesLimit(byte[] block, long position) {
      for (int i = block.length - 1; i >= 0; i--) {
        boolean isTooLong = until - (position + i) > tail.bytes();
        if (block[i] == '\n' || (isTooLong && lines == 0)) {
          start = position + i + 1;
          lines++;
        }
        if (isTooLong || lines >= tail.lines()) {
          return true;
        }
      }
      return false;
    }
  }

  @Override
  public List<LogEntry> read(long position) throws IOException {
    return consistently(segments -> {
      Optional<Segment> next = segments.stream().filter(each -> each.end() > position).findFirst();
      long kept = next.map(Segment::start).orElseGet(() -> first(written()));
      if (kept > position) {
        return List.of(dropped(next, position, kept));
      }
      return next.isEmpty() ? List.of() : lines(next.get(), (int) (position - kept));
    });
  }

  private LogEntry dropped(Optional<Segment> next, long from, long until) throws IOException {
    Instant time =
        next.isPresent()
            ? Instant.EPOCH.plusNanos(next.get().chunksFrom(0).getFirst().nanos())
            : log.lastTime().orElse(Instant.EPOCH);
    return notice(
        time,
        until,
        (until - from)
            + " bytes of output were dropped here: the agent keeps only the newest"
            + " (--log-container-max, --log-total-max).");
  }

  private LogEntry notice(Instant time, long position, String text) {
    byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
    return new LogEntry(task, container, LogSource.NOTICE, time, position, bytes);
  }

  private List<LogEntry> lines(Segment segment, int offset) throws IOException {
    List<Segment.Chunk> chunks = segment.chunksFrom(offset);
    byte[] bytes = segment.bytes(offset, chunks.getLast().end());
    List<LogEntry> lines = new ArrayList<>();
    int from = 0;
    for (Segment.Chunk chunk : chunks) {
      Instant time = Instant.EPOCH.plusNanos(chunk.nanos());
      while (from < chunk.end() - offset) {
        int to = endOfLine(bytes, from, chunk.end() - offset);
        long position = segment.start() + offset + to;
        byte[] line = Arrays.copyOfRange(bytes, from, to);
        lines.add(new LogEntry(task, container, chunk.source(), time, position, line));
        from = to;
      }
    }
    return lines;
  }

  private static int endOfLine(byte[] bytes, int from, int until) {
    int limit = Math.min(until, from + LogEntry.BYTES_MAX);
    for (int i = from; i < limit; i++) {
      if (bytes[i] == '\n') {
        return i + 1;
      }
    }
    return limit;
  }

  @Override
  public boolean awaitMore(long position) throws InterruptedException {
    return log.awaitMore(position);
  }

  @Override
  public Optional<LogEntry> pendingLoss() {
    return log.loss().map(text -> notice(Instant.now(), log.end(), text));
  }
}
