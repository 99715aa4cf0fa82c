package dev.ordinal.batch.protocol;

import java.util.function.LongSupplier;

/**
 * Limits what one scheduler can make the store write, at one manager.
 *
 * @param tasks counts the tasks that it suspends or moves
 * @param handovers counts the plans that reserve the capacity of those, as each takes a lease
 * @param reservations counts the other starts that reserve or preempt, which take one too
 * @param repeatedPreemptions counts those that preempt for a job that it has suspended before
 */
record PlanLimits(
    TokenBucket tasks,
    TokenBucket handovers,
    TokenBucket reservations,
    TokenBucket repeatedPreemptions) {
  static final int ITEMS_MAX = 5_000;
  static final int TASKS_A_SECOND = 100;
  static final int TASKS_AT_ONCE = 2_000;
  static final int HANDOVERS_A_SECOND = 2;
  static final int HANDOVERS_AT_ONCE = 100;
  static final int RESERVATIONS_A_SECOND = 5;
  static final int RESERVATIONS_AT_ONCE = 200;
  static final int REPEATS_A_MINUTE = 1;
  static final int REPEATS_AT_ONCE = 20;

  PlanLimits(LongSupplier nanoTime) {
    this(
        new TokenBucket(nanoTime, TASKS_A_SECOND, TASKS_AT_ONCE),
        new TokenBucket(nanoTime, HANDOVERS_A_SECOND, HANDOVERS_AT_ONCE),
        new TokenBucket(nanoTime, RESERVATIONS_A_SECOND, RESERVATIONS_AT_ONCE),
        new TokenBucket(nanoTime, REPEATS_A_MINUTE / 60.0, REPEATS_AT_ONCE));
  }
}
