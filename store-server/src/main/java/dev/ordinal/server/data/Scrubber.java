package dev.ordinal.server.data;

import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.store.TableFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background scrubbing: slowly rereads each table file and verifies its checksums. It finds bit rot
 * while other replicas still have the data. The newest writes are not in table files yet; the next
 * start verifies them.
 */
public final class Scrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** One file to read. */
  private record Table(Part part, Path path) {}

  /**
   * The speed of scrubbing.
   *
   * @param bytesPerSecond the average; each file is read in one go
   * @param restMillis the pause between two passes
   */
  public record Pace(long bytesPerSecond, long restMillis) {}

  private final Map<Part, Supplier<List<Path>>> tables;
  private final Pace pace;
  private final BiConsumer<Part, String> found;
  private final Deque<Table> left = new ArrayDeque<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("scrub").daemon().factory());

  /**
   * Starts the first pass after one pause.
   *
   * @param tables the current files of each part
   * @param found called on corruption; the server then restarts
   */
  public Scrubber(
      Map<Part, Supplier<List<Path>>> tables, Pace pace, BiConsumer<Part, String> found) {
    this.tables = tables;
    this.pace = pace;
    this.found = found;
    later(pace.restMillis);
  }

  private void later(long millis) {
    var _ = thread.schedule(this::read, millis, TimeUnit.MILLISECONDS);
  }

  private void read() {
    if (left.isEmpty()) {
      tables.forEach((part, paths) -> paths.get().forEach(path -> left.add(new Table(part, path))));
    }
    Table table = left.poll();
    if (table == null) {
      later(pace.restMillis);
      return;
    }
    String damage = damage(table.path);
    if (damage != null) {
      LOG.warn("scrubbing found a corrupt file: {}", damage);
      found.accept(table.part, damage);
      return;
    }
    long millis = table.path.toFile().length() * 1_000 / pace.bytesPerSecond;
    later(left.isEmpty() ? Math.max(millis, pace.restMillis) : millis);
  }

  /** An unreadable file does not count as corrupt. The next pass tries it again. */
  private static @Nullable String damage(Path path) {
    try {
      return TableFile.damage(path);
    } catch (StorageFailure e) {
      LOG.warn("scrubbing skipped a file: {}", e.getMessage());
      return null;
    }
  }

  /** Blocks until the current file is read. */
  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
  }
}
