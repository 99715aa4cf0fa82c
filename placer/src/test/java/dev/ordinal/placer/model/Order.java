package dev.ordinal.placer.model;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Wait;
import dev.ordinal.placer.rig.Wish;
import java.util.Comparator;
import java.util.List;

/**
 * One call, as the model knows it.
 *
 * @param arrival counts the calls of all clients
 */
record Order(
    int arrival,
    List<Job> jobs,
    Affinity affinity,
    int priority,
    long waitMillis,
    boolean reserves) {
  /** The promised order. */
  static final Comparator<Order> TURNS =
      Comparator.comparingInt(Order::priority).reversed().thenComparingInt(Order::arrival);

  boolean isUniform() {
    return jobs.stream().map(job -> job.named("")).distinct().count() == 1;
  }

  /** Whether {@code row} is one of its reservations. */
  boolean reservesWith(String row) {
    return row.startsWith(Wish.RESERVATIONS)
        && jobs.stream().anyMatch(job -> row.equals(Wish.RESERVATIONS + job.key()));
  }

  Request request() {
    Wait wait = new Wait(waitMillis, priority, reserves ? Key.of(Wish.RESERVATIONS) : null, 0);
    return new Request(jobs.stream().map(Job::task).toList(), affinity, wait, 100);
  }
}
