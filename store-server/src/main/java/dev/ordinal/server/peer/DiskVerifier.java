package dev.ordinal.server.peer;

import dev.ordinal.proto.peer.v1.Hello;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the boot history of connecting peers on its own thread. A new boot is written to disk,
 * which an event loop must not wait for.
 */
final class DiskVerifier implements AutoCloseable {
  private final KnownDisks disks;
  private final Executor loop;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("disk-verifier").daemon().factory());

  /**
   * Takes ownership of {@code disks}.
   *
   * @param loop runs the callbacks
   */
  DiskVerifier(KnownDisks disks, Executor loop) {
    this.disks = disks;
    this.loop = loop;
  }

  /** Passes to {@code then} why the sender of {@code hello} must not vote; null if it may. */
  void examine(Hello hello, Consumer<@Nullable Refusal> then) {
    try {
      thread.execute(() -> {
        Refusal refusal = disks.refusalOf(hello);
        loop.execute(() -> then.accept(refusal));
      });
    } catch (RejectedExecutionException closed) {
      then.accept(Refusal.plain("connected while its peer was shutting down"));
    }
  }

  /** Waits for the current write, because a restarted server may open the file at once. */
  @Override
  public void close() {
    thread.close();
  }
}
