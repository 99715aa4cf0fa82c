package dev.ordinal.agent.runtime;

import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** Limits the time of calls that can hang, such as those of an engine or a disk. */
public final class TimeLimit {
  /** An interrupted call may still have a result, which must not get lost. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private TimeLimit() {}

  /** Runs {@code work} on a thread of its own, and interrupts that after {@code limit}. */
  public static <T> T call(Host host, Duration limit, Callable<T> work)
      throws ExecutionException, TimeoutException, InterruptedException {
    return call(host, limit, new CompletableFuture<>(), work);
  }

  /** The same with a time that is also over when {@code canceled} completes. */
  public static <T> T call(
      Host host, Duration limit, CompletableFuture<?> canceled, Callable<T> work)
      throws ExecutionException, TimeoutException, InterruptedException {
    FutureTask<T> call = new FutureTask<>(work);
    Host.Worker worker = host.start("limited call", Thread.ofVirtual().factory(), call);
    boolean isInTime = false;
    try {
      boolean _ = host.await(CompletableFuture.anyOf(worker.ended(), canceled), limit);
      isInTime = worker.ended().isDone();
    } finally {
      if (!isInTime) {
        worker.interrupt();
      }
    }
    if (!isInTime) {
      boolean _ = host.await(worker.ended(), GRACE);
    }
    if (!call.isDone() || (!isInTime && call.state() != Future.State.SUCCESS)) {
      throw new TimeoutException("no answer within %d s".formatted(limit.toSeconds()));
    }
    return call.get();
  }
}
