package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.proto.peer.v1.Hello;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the boot history of connecting peers on its own thread, and saves what is known of their
 * disks. An event loop must not wait for these writes.
 */
final class DiskVerifier implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskVerifier.class);

  /** A save takes two syncs, and commits may wait behind them. So saves are this far apart. */
  private static final Duration PAUSE_MIN = Duration.ofSeconds(5);

  /** On a slow disk, the pause is this many times as long as the last save. */
  private static final int PAUSE_PER_SAVE = 10;

  /** Keeps a disk that hung once from suspending the saves for long afterwards. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(40);

  private final KnownDisks disks;
  private final Executor loop;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("disk-verifier").daemon().factory());

  /** Whether a save is scheduled. An idle store schedules none. */
  private final AtomicBoolean saveIsDue = new AtomicBoolean();

  private volatile long pauseNanos = PAUSE_MIN.toNanos();

  /**
   * Takes ownership of {@code disks}.
   *
   * @param loop runs the callbacks
   */
  DiskVerifier(KnownDisks disks, Executor loop) {
    this.disks = disks;
    this.loop = loop;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Passes to {@code then} why the sender of {@code hello} must not vote; null if it may. */
  void examine(Hello hello, Consumer<@Nullable Refusal> then) {
    if (disks.knows(hello)) {
      then.accept(null);
      return;
    }
    try {
      thread.execute(() -> {
        Refusal refusal = disks.refusalOf(hello);
        loop.execute(() -> then.accept(refusal));
      });
    } catch (RejectedExecutionException closed) {
      then.accept(Refusal.plain("connected while its peer was shutting down"));
    }
  }

  /** See {@link KnownDisks#reported}. */
  boolean reported(Incarnation disk, Boot boot, long group) {
    if (!disks.reported(disk, boot, group)) {
      return false;
    }
    if (!saveIsDue.getAndSet(true)) {
      try {
        var _ = thread.schedule(this::save, pauseNanos, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException closed) {
        // The last save has begun.
      }
    }
    return true;
  }

  /** See {@link KnownDisks#groupOf}. */
  long groupOf(Incarnation disk) {
    return disks.groupOf(disk);
  }

  private void save() {
    saveIsDue.set(false);
    long began = System.nanoTime();
    try {
      disks.save();
      long pause = PAUSE_PER_SAVE * (System.nanoTime() - began);
      pauseNanos = Math.clamp(pause, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos());
    } catch (UncheckedIOException e) {
      LOG.warn("cannot save how far the peers' disks have come: {}", String.valueOf(e.getCause()));
    }
  }

  /** Waits for the last write, because a restarted server may open the file at once. */
  @Override
  public void close() {
    if (!thread.isShutdown()) {
      thread.execute(this::save);
    }
    thread.close();
  }
}
