package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Affinity;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One call of a placer, and its future. Any thread may use it. */
final class PlacementCall {
  private final List<Task> tasks;
  private final @Nullable Affinity affinity;
  private final PlacementWait wait;
  private final long submittedNanos;
  private final CompletableFuture<PlacementResult> future;

  /** The placer's count of pending calls, and whether it still includes this one. */
  private final AtomicInteger pending;

  private final AtomicBoolean isCounted = new AtomicBoolean(true);

  /** One for each task; empty if none has a function. */
  private volatile List<Choice> choices = List.of();

  private volatile boolean hasWaited;
  private volatile OrderId placedAt = OrderId.NONE;

  /** 0 until it is sent. Only for the event loop. */
  private long id;

  /** What the caller has asked for. */
  record Request(List<Task> tasks, @Nullable Affinity affinity, PlacementWait waiting) {}

  PlacementCall(
      Request request,
      long submittedNanos,
      CompletableFuture<PlacementResult> future,
      AtomicInteger pending) {
    this.tasks = request.tasks();
    this.affinity = request.affinity();
    this.wait = request.waiting();
    this.submittedNanos = submittedNanos;
    this.future = future;
    this.pending = pending;
  }

  List<Task> tasks() {
    return tasks;
  }

  @Nullable Affinity affinity() {
    return affinity;
  }

  PlacementWait waiting() {
    return wait;
  }

  long submittedNanos() {
    return submittedNanos;
  }

  /** What is left of its wait; 0 if that is over. */
  long nanosLeft(long nowNanos) {
    return Math.max(0, wait.time().toNanos() - (nowNanos - submittedNanos));
  }

  boolean hasFunction() {
    for (Task task : tasks) {
      if (task.hasFunction()) {
        return true;
      }
    }
    return false;
  }

  /** Whether deleting its rows undoes its placement. */
  boolean isReversible() {
    return tasks.stream().allMatch(task -> task.writes().isEmpty());
  }

  List<Choice> choices() {
    return choices;
  }

  void choose(List<Choice> next) {
    choices = next;
  }

  long id() {
    return id;
  }

  void sentAs(long given) {
    id = given;
  }

  void beginsToWait() {
    hasWaited = true;
  }

  /** Whether it may soon take capacity, or has taken some after {@code order}. */
  boolean takesCapacityAfter(OrderId order) {
    return !hasWaited && (!isOver() || order.isBefore(placedAt));
  }

  /** Whether it has a result, has failed, or is no longer wanted. */
  boolean isOver() {
    return future.isDone();
  }

  /** Returns false if the caller no longer wants the result. */
  boolean complete(PlacementResult result) {
    placedAt = result.order();
    boolean _ = uncount();
    return future.complete(result);
  }

  void fail(Throwable cause) {
    boolean _ = uncount();
    future.completeExceptionally(cause);
  }

  /**
   * Takes it out of the pending calls. That precedes the end of its future, unless the caller has
   * ended that. Returns false if it was out already.
   */
  boolean uncount() {
    boolean wasCounted = isCounted.getAndSet(false);
    if (wasCounted) {
      pending.decrementAndGet();
    }
    return wasCounted;
  }
}
