package dev.ordinal.agent;

import dev.ordinal.common.Host;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reports of one task that wait to be sent. A report holds the task's whole state, so it
 * replaces a waiting one with the same status: at most three wait, however long managers are away.
 */
final class Outbox {
  private final Host host;
  private final Reporter reporter;
  private final Deque<TaskReport> waiting = new ArrayDeque<>();
  private final CompletableFuture<Boolean> delivered = new CompletableFuture<>();

  /** Completes when a report waits. */
  private CompletableFuture<Boolean> filled = new CompletableFuture<>();

  private @Nullable TaskReport newest;
  private volatile boolean isMuted;
  private volatile boolean hasTakenLast;

  Outbox(Host host, Reporter reporter) {
    this.host = host;
    this.reporter = reporter;
  }

  /** Sends reports, and returns when a manager has acknowledged them. */
  interface Reporter {
    /** Calls {@code reports} once, as late as it can. */
    void report(Supplier<List<TaskReport>> reports) throws InterruptedException;
  }

  synchronized void add(TaskReport report) {
    if (!waiting.isEmpty() && waiting.getLast().status() == report.status()) {
      waiting.removeLast();
    }
    waiting.addLast(report);
    newest = report;
    filled.complete(true);
  }

  /** Drops all reports from now on; false: it did so before. */
  synchronized boolean mute() {
    boolean wasMuted = isMuted;
    isMuted = true;
    return !wasMuted;
  }

  /**
   * Reports again what the store may have lost.
   *
   * @param stored the status in the store
   * @param hasHealth whether the task's state changes within one status
   * @return the report of the task's end, which the caller must send; nothing is delivered after it
   */
  synchronized Optional<TaskReport> repeat(@Nullable TaskStatus stored, boolean hasHealth) {
    isMuted = false;
    if (newest == null || !waiting.isEmpty()) {
      return Optional.empty();
    }
    if (newest.status() == TaskStatus.STOPPED) {
      return Optional.of(newest);
    }
    if (hasHealth || newest.status() != stored) {
      add(newest);
    }
    return Optional.empty();
  }

  /** Sends the reports in order, through the one that says the task has stopped. */
  void deliver() throws InterruptedException {
    while (!hasTakenLast) {
      host.await(whenFilled());
      if (isMuted) {
        dropIfMuted();
      } else {
        reporter.report(this::take);
      }
    }
    delivered.complete(true);
  }

  /** The newest report. There must be one. */
  synchronized TaskReport newest() {
    return Objects.requireNonNull(newest);
  }

  /** The report of the task's end, while no manager has acknowledged it. */
  synchronized Optional<TaskReport> unsentEnd() {
    return Optional.ofNullable(newest)
        .filter(last -> last.status() == TaskStatus.STOPPED && !isMuted && !delivered.isDone());
  }

  /** Completes when {@link #deliver} has finished. */
  CompletableFuture<Boolean> delivered() {
    return delivered;
  }

  private synchronized CompletableFuture<Boolean> whenFilled() {
    if (waiting.isEmpty()) {
      filled = new CompletableFuture<>();
    }
    return filled;
  }

  private synchronized void dropIfMuted() {
    if (isMuted) {
      var _ = take();
    }
  }

  private synchronized List<TaskReport> take() {
    List<TaskReport> taken = List.copyOf(waiting);
    waiting.clear();
    hasTakenLast = taken.getLast().status() == TaskStatus.STOPPED;
    return isMuted ? List.of() : taken;
  }
}
