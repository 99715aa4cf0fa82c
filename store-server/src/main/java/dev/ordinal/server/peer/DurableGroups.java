package dev.ordinal.server.peer;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells all peers how far this node's disk has come. Followers send each other nothing else, and
 * the leader, which sees every vote, may be the node that is missing when a reverted disk returns.
 * Safe for use by several threads.
 */
final class DurableGroups {
  /** The first write after a pause is announced at once, and further ones this often. */
  private static final Duration GAP = Duration.ofMillis(50);

  private final ScheduledExecutorService loop;
  private final Runnable broadcast;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile long group;

  /** Used only on the loop. */
  private long announced;

  /**
   * @param group the last write group that the process found on its disk
   * @param broadcast sends a frame to every peer
   */
  DurableGroups(ScheduledExecutorService loop, long group, Runnable broadcast) {
    this.loop = loop;
    this.broadcast = broadcast;
    this.group = group;
    this.announced = group;
  }

  /** The last durable write group. */
  long last() {
    return group;
  }

  void reached(long durable) {
    group = durable;
    if (!running.get() && running.compareAndSet(false, true)) {
      after(Duration.ZERO);
    }
  }

  private void announce() {
    running.set(false);
    if (announced < group && running.compareAndSet(false, true)) {
      announced = group;
      broadcast.run();
      after(GAP);
    }
  }

  private void after(Duration delay) {
    try {
      var _ = loop.schedule(this::announce, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException closed) {
      // The server is stopping.
    }
  }
}
