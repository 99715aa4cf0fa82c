package dev.ordinal.common;

import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The clocks, randomness and threads that a program runs on: those of this machine, or those of a
 * simulation. Code that can be simulated waits only through its host, and holds no monitor while it
 * waits. {@link Mutex} and {@link Mailbox} replace the JDK's locks and blocking queues there.
 */
public interface Host {

  /** This machine. */
  static Host system() {
    return SystemHost.INSTANCE;
  }

  /** The monotonic clock, as {@link System#nanoTime}. Sleeps and timeouts use it. */
  long nanoTime();

  /** The processor time that the calling thread has used. */
  long processorNanos();

  /** The wall clock. */
  InstantSource clock();

  /** A generator that any thread may use. It is not for secrets. */
  RandomGenerator random();

  UUID randomUuid();

  /** Runs {@code body} on a new thread. {@code threads} makes it, unless it is simulated. */
  Worker start(String name, ThreadFactory threads, Runnable body);

  void sleep(Duration time) throws InterruptedException;

  /** Waits until {@code future} is done, also if it fails. */
  void await(CompletableFuture<?> future) throws InterruptedException;

  /** Waits until {@code future} is done or the time is over, and returns whether it is done. */
  boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException;

  /** As {@link CompletableFuture#join}: an interrupt does not end the wait. */
  <T extends @Nullable Object> T join(CompletableFuture<T> future);

  /**
   * Runs {@code action} after {@code timeout}, unless {@code future} is done. It must not block.
   */
  void onTimeout(CompletableFuture<?> future, Duration timeout, Runnable action);

  /** A thread that was started. */
  interface Worker {

    void interrupt();

    /** Completes when its body has returned or thrown. */
    CompletableFuture<Void> ended();
  }
}
