package dev.ordinal.agent.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rotated files with the output of one container, over all its restarts. Thread-safe. */
public final class ContainerLog {
  /** The link to the newest file. */
  static final String LATEST = "output";

  private static final Logger LOG = LoggerFactory.getLogger(ContainerLog.class);
  private static final long WAIT_MILLIS = 1_000;

  private final Path folder;
  private final OutputStore store;
  private final Object turn = new Object();

  /** Oldest first. */
  private final List<Segment> segments = new ArrayList<>();

  private @Nullable SegmentWriter files;

  /** Whether the files of the last segment end where it does; unknown after a crash or an error. */
  private boolean isAppendable;

  private long end;
  private long lastNanos;
  private long diskBytes;
  private int copiers;
  private long lostBytes;
  private String lossCause = "";

  ContainerLog(Path folder, OutputStore store) {
    this.folder = folder;
    this.store = store;
  }

  /** Takes over the files of an earlier agent. */
  synchronized void load() throws IOException {
    try (Stream<Path> listed = Files.list(folder)) {
      for (Path file : listed.sorted().toList()) {
        Segment.load(file).ifPresent(this::put);
      }
    }
  }

  /** The time of the last entry; empty: there is none. */
  public synchronized Optional<Instant> lastTime() {
    return lastNanos == 0 ? Optional.empty() : Optional.of(Instant.EPOCH.plusNanos(lastNanos));
  }

  /** Runs {@code copier} when no other that was started this way runs. */
  public void alone(Runnable copier) {
    synchronized (turn) {
      copier.run();
    }
  }

  /** Stores and clears a batch. If the disk refuses it, it is dropped and counted. */
  public void append(OutputBatch batch) {
    if (!batch.chunks().isEmpty()) {
      write(batch);
      batch.clear();
      store.enforceTotal();
    }
  }

  private synchronized void write(OutputBatch batch) {
    try {
      if (lostBytes > 0) {
        Instant time = Instant.EPOCH.plusNanos(batch.chunks().getFirst().nanos());
        extend(new OutputBatch().addNotice(time, loss().orElseThrow()));
        lostBytes = 0;
      }
      extend(batch);
    } catch (IOException e) {
      if (lossCause.isEmpty()) {
        LOG.atWarn().addKeyValue("folder", folder).setCause(e).log("output of a task is lost");
      }
      lostBytes += batch.bytes().size();
      lossCause = String.valueOf(e.getMessage());
      isAppendable = false;
    }
    while (diskBytes > store.limits().containerBytes() && segments.size() > 1) {
      dropOldest();
    }
    notifyAll();
  }

  private void extend(OutputBatch batch) throws IOException {
    put(writer().append(segments.getLast(), batch, lastNanos));
  }

  /** Opens the last segment, or begins a new one. */
  private SegmentWriter writer() throws IOException {
    if (!isAppendable || segments.getLast().diskBytes() >= store.limits().segmentBytes()) {
      closeFiles();
      Segment fresh = new Segment(folder, end, 0, 0, 0);
      SegmentWriter created = new SegmentWriter(fresh);
      files = created;
      put(fresh);
      isAppendable = true;
      return created;
    } else if (files == null) {
      files = new SegmentWriter(segments.getLast());
    }
    return files;
  }

  /** Adds a segment, or replaces the last one by its longer version. */
  private void put(Segment segment) {
    if (!segments.isEmpty() && segments.getLast().start() == segment.start()) {
      count(segment.diskBytes() - segments.set(segments.size() - 1, segment).diskBytes());
    } else {
      segments.add(segment);
      count(segment.diskBytes());
    }
    end = segment.end();
    lastNanos = Math.max(lastNanos, segment.lastNanos());
  }

  private void count(long bytes) {
    diskBytes += bytes;
    store.count(this, bytes, segments.size());
  }

  /** Deletes the oldest segment, even if it is the only one. */
  synchronized void dropOldest() {
    if (segments.size() == 1) {
      closeFiles();
      isAppendable = false;
    }
    if (!segments.isEmpty()) {
      Segment oldest = segments.removeFirst();
      count(-oldest.diskBytes());
      try {
        oldest.delete();
      } catch (IOException e) {
        LOG.atWarn().setCause(e).log("old output cannot be deleted");
      }
    }
  }

  /** Deletes all segments. */
  synchronized void clear() {
    while (!segments.isEmpty()) {
      dropOldest();
    }
  }

  private void closeFiles() {
    try {
      if (files != null) {
        files.close();
      }
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a file of output cannot be closed");
    }
    files = null;
  }

  /** Creates a file even for a silent container, to show that it has run. */
  synchronized void copierStarted() {
    copiers++;
    try {
      SegmentWriter _ = writer();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("no file for output; the first write tries again");
    }
  }

  synchronized void copierEnded() {
    if (--copiers == 0) {
      closeFiles();
    }
    notifyAll();
  }

  /** See {@link ReadableLog#awaitMore}. */
  synchronized boolean awaitMore(long position) throws InterruptedException {
    if (end <= position && copiers > 0) {
      TimeUnit.MILLISECONDS.timedWait(this, WAIT_MILLIS);
    }
    return end > position || copiers > 0;
  }

  /** Says what could not be written since the last entry. */
  synchronized Optional<String> loss() {
    return lostBytes == 0
        ? Optional.empty()
        : Optional.of(
            "%d bytes of output are lost, because the agent could not write them: %s"
                .formatted(lostBytes, lossCause));
  }

  synchronized List<Segment> segments() {
    return List.copyOf(segments);
  }

  synchronized long end() {
    return end;
  }

  /** What decides whose output is dropped when the agent's limit is reached. */
  record Usage(ContainerLog log, long diskBytes, int segments, boolean isWritten) {}

  synchronized Usage usage() {
    return new Usage(this, diskBytes, segments.size(), copiers > 0);
  }
}
