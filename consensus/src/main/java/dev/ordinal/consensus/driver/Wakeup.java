package dev.ordinal.consensus.driver;

import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Parks and wakes a single thread. A signal takes no lock and no system call unless the thread is
 * parked.
 *
 * <p>No wake-up is lost. The waiter registers and then checks for work; the producer publishes work
 * and then checks for a waiter. Neither pair can be reordered, so one of them sees the other.
 */
final class Wakeup {
  private final AtomicReference<@Nullable Thread> waiting = new AtomicReference<>();

  void signal() {
    VarHandle.fullFence(); // the queues publish with an ordered store only
    Thread thread = waiting.get();
    if (thread != null && waiting.compareAndSet(thread, null)) {
      LockSupport.unpark(thread);
    }
  }

  /** Returns after a signal, after {@code nanosMax}, or spuriously. */
  void await(BooleanSupplier idle, long nanosMax) {
    waiting.set(Thread.currentThread());
    if (idle.getAsBoolean()) {
      LockSupport.parkNanos(this, nanosMax);
    }
    waiting.set(null);
  }
}
