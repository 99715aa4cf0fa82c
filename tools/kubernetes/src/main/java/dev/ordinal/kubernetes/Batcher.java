package dev.ordinal.kubernetes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Starts concurrent calls together. Transactions that a client gets together share one message and
 * one sync of each replica's log, which are most of the cost of a small transaction.
 *
 * <p>A call is delayed only if there is a sign of other callers: another call is under way, or the
 * last batch had several. So a scheduler that awaits each binding is not slowed down while it is
 * alone.
 */
final class Batcher {
  /** Short beside the start of a pod. Kubernetes' scheduler does not wait for its bindings. */
  static final Duration WINDOW = Duration.ofMillis(50);

  /** Below the 25 connections that the API server keeps open to a webhook. */
  static final int SIZE_MAX = 16;

  private final Executor afterWindow;
  private List<Runnable> batch = new ArrayList<>();
  private int lastSize;
  private int underWay;

  /** {@code afterWindow} runs each task after a delay. */
  Batcher(Executor afterWindow) {
    this.afterWindow = afterWindow;
  }

  /** Starts {@code call}, which must not block, now or with the next batch. */
  synchronized <T> CompletableFuture<T> submit(Supplier<CompletableFuture<T>> call) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<T> result = turn.thenCompose(_ -> call.get()).whenComplete((_, _) -> ended());
    List<Runnable> joined = batch;
    joined.add(() -> turn.complete(null));
    boolean isAlone = underWay++ == 0 && lastSize <= 1;
    if (isAlone || joined.size() == SIZE_MAX) {
      start(joined);
    } else if (joined.size() == 1) {
      afterWindow.execute(() -> start(joined));
    }
    return result;
  }

  /** A batch that was full before its window ended has started already, and is empty. */
  private synchronized void start(List<Runnable> due) {
    if (!due.isEmpty()) {
      batch = new ArrayList<>();
      lastSize = due.size();
      due.forEach(Runnable::run);
      due.clear();
    }
  }

  private synchronized void ended() {
    underWay--;
  }
}
