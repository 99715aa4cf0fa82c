package dev.ordinal.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Places tasks on <em>machines</em>, the pools under its prefixes. The store's leader chooses the
 * machines, and the calls of all clients share its transactions and its queue. A call takes effect
 * once, and keeps its turn when the leader changes. Thread-safe.
 *
 * <pre>{@code
 * try (Placer placer = client.placer(List.of(Key.of("node/")))) {
 *   PlacementRequest web = PlacementRequest.of(Key.of("task/web"), Value.of("nginx"), size);
 *   IO.println(placer.place(web, PlacementWait.upTo(Duration.ofMinutes(1))).join());
 * }
 * }</pre>
 *
 * <p><b>Failures.</b> A future fails with {@link OrdinalException} if the call is invalid, the
 * caller lacks a right, the store is overloaded, or {@link #PENDING_MAX} calls are pending. It also
 * fails if its wait is over, and no leader has answered for the client's {@link
 * ClientBuilder#commitTimeout}. If the task may have been placed, the failure is a {@link
 * NotCommittedException} with an unknown outcome. It is safe to repeat the call, because a task is
 * placed only if its key does not exist.
 *
 * <p><b>Cancelling</b> a future, or timing it out, withdraws the call and its reservation. If the
 * task was being placed at that moment, its row is deleted again, unless it has {@linkplain
 * PlacementRequest#writing further writes}.
 *
 * <p><b>Threads.</b> Futures complete on the client's event loop, as those of {@link
 * OrdinalClient#commitAsync} do. Code that is chained to them may place further tasks, but must not
 * block. The functions of requests run on a thread of the placer, which also fails their futures if
 * they throw.
 *
 * <p><b>Rights.</b> It needs {@code allocate} on the machines, on other pools and names, and on the
 * fixed beginning of each template, and {@code write} on the rows of tasks and reservations. The
 * key of a task whose row is {@link PlacementRequest#under} a prefix counts as a name. A request
 * with a function also needs {@code subscribe} on the machines.
 */
public interface Placer extends AutoCloseable {
  /** The most calls that may be pending. */
  int PENDING_MAX = 1 << 16;

  /** The most tasks of a gang. */
  int GANG_MAX = 1024;

  /** Places a task if it fits now. */
  default CompletableFuture<PlacementResult> place(PlacementRequest task) {
    return place(task, PlacementWait.NONE);
  }

  /** Places a task as soon as it fits. */
  default CompletableFuture<PlacementResult> place(PlacementRequest task, PlacementWait wait) {
    return placeGang(List.of(task), wait);
  }

  /**
   * Places all of {@code tasks} in one transaction, or none. It does not try every combination of
   * machines for unequal tasks, so list the largest first.
   *
   * @throws IllegalArgumentException if there is no task or more than {@link #GANG_MAX}, or two
   *     have the same key
   */
  CompletableFuture<PlacementResult> placeGang(List<PlacementRequest> tasks, PlacementWait wait);

  /** As {@link #placeGang(List, PlacementWait)}, and keeps the tasks together or apart. */
  CompletableFuture<PlacementResult> placeGang(
      List<PlacementRequest> tasks, Affinity affinity, PlacementWait wait);

  /** The number of calls that have no result yet. */
  int pending();

  /**
   * Withdraws all pending calls, fails their futures, and waits briefly until the store has
   * confirmed that. Tasks whose futures have a result stay.
   */
  @Override
  void close();
}
