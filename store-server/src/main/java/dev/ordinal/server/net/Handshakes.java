package dev.ordinal.server.net;

import com.google.common.util.concurrent.AtomicLongMap;
import java.util.Comparator;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The threads that compute the TLS handshakes of one kind of callers, and the queue before them. A
 * storm of connections can occupy these threads, and nothing else.
 */
public final class Handshakes {
  /** About as many as a thread completes before their callers give up, with the slower engine. */
  static final int WAITING_MAX = 2_048;

  private static final long IDLE_SECONDS = 60;

  private final ThreadPoolExecutor threads;
  private final AtomicLong arrivals = new AtomicLong();
  private final AtomicLongMap<End> ends = AtomicLongMap.create();

  /** How a handshake ended. */
  public enum End {
    COMPLETED,
    /** The caller broke the protocol, offered nothing that fits, or refused our certificate. */
    FAILED,
    /** The connection ended first, or the time was up. */
    ABANDONED,
    /** The queue was full. */
    REFUSED
  }

  /** A step in the queue. Begun handshakes go first, so that a storm wastes no work. */
  record Turn(boolean isFirst, long arrival, Runnable step) implements Runnable {
    private static final Comparator<Turn> ORDER =
        Comparator.comparing(Turn::isFirst).thenComparingLong(Turn::arrival);

    @Override
    public void run() {
      step.run();
    }
  }

  /** The threads exist only while there are handshakes. */
  Handshakes(String name, int count) {
    this.threads =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new PriorityBlockingQueue<>(1, Comparator.comparing(Turn.class::cast, Turn.ORDER)),
            Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Queues one step of a handshake.
   *
   * @return null if the threads have ended, or if the step is the first and the queue is full
   */
  @Nullable Turn offer(boolean isFirst, Runnable step) {
    if (isFirst && waiting() >= WAITING_MAX) {
      return null;
    }
    Turn turn = new Turn(isFirst, arrivals.incrementAndGet(), step);
    try {
      threads.execute(turn);
      return turn;
    } catch (RejectedExecutionException closed) {
      return null;
    }
  }

  /** Returns false if the step has already begun. */
  boolean withdraw(Turn turn) {
    return threads.remove(turn);
  }

  void count(End end) {
    ends.incrementAndGet(end);
  }

  /** The handshakes that wait for a thread. */
  public int waiting() {
    return threads.getQueue().size();
  }

  /** How many handshakes have ended in this way. */
  public long ended(End end) {
    return ends.get(end);
  }

  void close() {
    threads.shutdownNow();
  }
}
