package dev.ordinal.testkit.loop;

import java.util.NavigableSet;

/**
 * An event that is due at some time. Events of the same time run in the order of their creation.
 */
public final class Timer {

  final long dueNanos;
  final long sequence;
  final SimulatedProcess process;
  final Step step;
  private final NavigableSet<Timer> queue;
  private boolean isCancelled;

  /** What an event does. */
  sealed interface Step permits Task, Wait {}

  /** Runs new code, whereas a {@link Wait} resumes a thread. */
  record Task(Runnable body) implements Step {}

  Timer(
      long dueNanos,
      long sequence,
      SimulatedProcess process,
      Step step,
      NavigableSet<Timer> queue) {
    this.dueNanos = dueNanos;
    this.sequence = sequence;
    this.process = process;
    this.step = step;
    this.queue = queue;
  }

  static int compare(Timer one, Timer other) {
    return one.dueNanos == other.dueNanos
        ? Long.compare(one.sequence, other.sequence)
        : Long.compare(one.dueNanos, other.dueNanos);
  }

  /** Keeps it from running, unless it has begun. */
  public void cancel() {
    isCancelled = true;
    queue.remove(this);
  }

  /** Queues it, also again after its process has held it back. */
  void enqueue() {
    if (!isCancelled) {
      queue.add(this);
    }
  }
}
