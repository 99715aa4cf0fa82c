package dev.ordinal.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Places tasks on <em>machines</em>, the pools that it watches. It chooses candidates, commits, and
 * tries again if another scheduler was faster. Concurrent calls share transactions. Thread-safe.
 *
 * <pre>{@code
 * try (Placer placer = client.placer(List.of(Key.of("node/")))) {
 *   PlacementRequest web = PlacementRequest.of(Key.of("task/web"), Value.of("nginx"), size);
 *   IO.println(placer.place(web, PlacementWait.upTo(Duration.ofMinutes(1))).join());
 * }
 * }</pre>
 *
 * <p><b>Failures.</b> A future fails with {@link OrdinalException} if the watch is refused or has
 * an outage, or if {@link #PENDING_MAX} calls are pending. It fails with {@link
 * NotCommittedException} if the store does not accept the transaction, or its outcome is unknown.
 * It is safe to repeat the call, because a task is placed only if its row does not exist.
 *
 * <p><b>Cancelling</b> a future, or timing it out, withdraws the call and its reservation. If the
 * task was being placed at that moment, the placer deletes its row again, unless it has {@linkplain
 * PlacementRequest#writing further writes}.
 *
 * <p><b>Threads.</b> The placer's own thread runs the functions of requests, and completes the
 * futures. While a dependent action runs there, no task is placed.
 *
 * <p>It needs the rights {@code subscribe} and {@code allocate} on the machines, and {@code read}
 * and {@code write} on the rows of tasks and reservations.
 */
public interface Placer extends AutoCloseable {
  /** The most calls that may be pending. */
  int PENDING_MAX = 1 << 16;

  /** Places a task if it fits now. */
  default CompletableFuture<PlacementResult> place(PlacementRequest task) {
    return place(task, PlacementWait.NONE);
  }

  /** Places a task as soon as it fits. */
  default CompletableFuture<PlacementResult> place(PlacementRequest task, PlacementWait wait) {
    return placeGang(List.of(task), wait);
  }

  /**
   * Places all of {@code tasks} in one transaction, or none. It chooses their machines in the order
   * of the list, by their rankings or else as tightly as it can. It does not try every combination,
   * so list the largest tasks first.
   *
   * @throws IllegalArgumentException if there is no task, or two have the same key
   */
  CompletableFuture<PlacementResult> placeGang(List<PlacementRequest> tasks, PlacementWait wait);

  /** The number of calls that have no result yet. */
  int pending();

  /** Withdraws all pending calls, and fails their futures. Tasks that were placed stay. */
  @Override
  void close();
}
