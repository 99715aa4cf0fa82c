package dev.ordinal.chaos.cluster;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The way from one party to another: whatever goes there waits here until its state lets it. */
final class Link {
  private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  /** On a narrow way, bytes go in pieces of a hundredth of a second. */
  private static final int PIECES_PER_SECOND = 100;

  private final LongAdder harmed;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private LinkState state = new LinkState.Up();

  /** When a narrow way has carried all that it took. */
  private long freeNanos;

  /** {@code harmed} is raised whenever something has to wait. */
  Link(LongAdder harmed) {
    this.harmed = harmed;
  }

  /** Holds from now on, also for what waits already. */
  void set(LinkState next) {
    lock.lock();
    try {
      state = next;
      freeNanos = System.nanoTime();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until {@code chunk}, or the first part of it, may go; answers how many bytes may. */
  int pass(Chunk chunk) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (waitNanos(chunk) > 0) {
        harmed.increment();
      }
      for (long left = waitNanos(chunk); left > 0; left = waitNanos(chunk)) {
        long _ = changed.awaitNanos(left);
      }
      return take(chunk.bytes().remaining());
    } finally {
      lock.unlock();
    }
  }

  private long waitNanos(Chunk chunk) {
    return switch (state) {
      case LinkState.Up() -> 0;
      case LinkState.Cut() -> Long.MAX_VALUE;
      case LinkState.SmallOnly(int bytesMax) ->
          chunk.bytes().remaining() > bytesMax ? Long.MAX_VALUE : 0;
      case LinkState.Slow(var delay, var jitter) ->
          chunk.sentNanos()
              + delay.toNanos()
              + (long) (chunk.luck() * jitter.toNanos())
              - System.nanoTime();
      case LinkState.Narrow _ -> freeNanos - System.nanoTime();
    };
  }

  private int take(int bytes) {
    if (!(state instanceof LinkState.Narrow(long bytesPerSecond))) {
      return bytes;
    }
    int piece = (int) Math.min(bytes, Math.max(1, bytesPerSecond / PIECES_PER_SECOND));
    freeNanos = System.nanoTime() + piece * NANOS_PER_SECOND / bytesPerSecond;
    return piece;
  }
}
