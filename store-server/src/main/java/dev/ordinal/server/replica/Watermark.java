package dev.ordinal.server.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A monotonically increasing number, with callbacks that wait for it to reach a value. */
public final class Watermark {
  private final NavigableMap<Long, List<Runnable>> waiting = new TreeMap<>();
  private volatile long value;
  private volatile long firstWaiting = Long.MAX_VALUE;

  Watermark(long value) {
    this.value = value;
  }

  public long value() {
    return value;
  }

  /**
   * Runs {@code then} once {@code wanted} is reached: at once on this thread, or later on the apply
   * thread.
   */
  public void whenReached(long wanted, Runnable then) {
    synchronized (waiting) {
      waiting.computeIfAbsent(wanted, _ -> new ArrayList<>()).add(then);
      firstWaiting = waiting.firstKey();
    }
    release();
  }

  /** Cancels a {@link #whenReached}; no effect if it has run. */
  public void forget(long wanted, Runnable then) {
    synchronized (waiting) {
      List<Runnable> those = waiting.get(wanted);
      if (those != null && those.remove(then) && those.isEmpty()) {
        waiting.remove(wanted);
        firstWaiting = waiting.isEmpty() ? Long.MAX_VALUE : waiting.firstKey();
      }
    }
  }

  void grow(long through) {
    value = through;
    release();
  }

  /**
   * Both a waiter and {@link #grow} write their field before they read the other, so no wake-up is
   * lost.
   */
  private void release() {
    while (firstWaiting <= value) {
      List<Runnable> due;
      synchronized (waiting) {
        if (waiting.isEmpty() || waiting.firstKey() > value) {
          return;
        }
        due = waiting.pollFirstEntry().getValue();
        firstWaiting = waiting.isEmpty() ? Long.MAX_VALUE : waiting.firstKey();
      }
      due.forEach(Runnable::run);
    }
  }
}
