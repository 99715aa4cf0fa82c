package dev.ordinal.agent;

import dev.ordinal.common.Host;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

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

  Outbox(Host host, Reporter reporter) {
    this.host = host;
    this.reporter = reporter;
  }

  /** Sends a report, and returns when a manager has acknowledged it. */
  interface Reporter {
    void report(TaskReport report) throws InterruptedException;
  }

  synchronized void add(TaskReport report) {
    if (!waiting.isEmpty() && waiting.getLast().status() == report.status()) {
      waiting.removeLast();
    }
    waiting.addLast(report);
    filled.complete(true);
  }

  /** Sends the reports in order, through the one that says the task has stopped. */
  void deliver() throws InterruptedException {
    TaskReport report;
    do {
      host.await(whenFilled());
      report = take();
      reporter.report(report);
    } while (report.status() != TaskStatus.STOPPED);
    delivered.complete(true);
  }

  /** Waits until {@link #deliver} has finished. */
  void awaitLast() throws InterruptedException {
    host.await(delivered);
  }

  private synchronized CompletableFuture<Boolean> whenFilled() {
    if (waiting.isEmpty()) {
      filled = new CompletableFuture<>();
    }
    return filled;
  }

  private synchronized TaskReport take() {
    return waiting.removeFirst();
  }
}
