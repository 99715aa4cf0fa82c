package dev.ordinal.agent;

import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;

/**
 * The reports of one task that wait to be sent. A report holds the task's whole state, so it
 * replaces a waiting one with the same status: at most three wait, however long managers are away.
 */
final class Outbox {
  private final Reporter reporter;
  private final Deque<TaskReport> waiting = new ArrayDeque<>();
  private final CountDownLatch delivered = new CountDownLatch(1);

  Outbox(Reporter reporter) {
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
    notifyAll();
  }

  /** Sends the reports in order, through the one that says the task has stopped. */
  void deliver() throws InterruptedException {
    TaskReport report;
    do {
      report = take();
      reporter.report(report);
    } while (report.status() != TaskStatus.STOPPED);
    delivered.countDown();
  }

  /** Waits until {@link #deliver} has finished. */
  void awaitLast() throws InterruptedException {
    delivered.await();
  }

  private synchronized TaskReport take() throws InterruptedException {
    while (waiting.isEmpty()) {
      wait();
    }
    return waiting.removeFirst();
  }
}
