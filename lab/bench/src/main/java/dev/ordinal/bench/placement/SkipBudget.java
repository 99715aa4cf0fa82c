package dev.ordinal.bench.placement;

import java.util.concurrent.atomic.AtomicInteger;

/** Lets the schedulers of a run together skip one in 125 tasks, which is 0.8 %. Thread-safe. */
final class SkipBudget {
  private static final int TASKS_PER_SKIP = 125;

  /** Large tasks come in bursts, so a few skips can be saved up. */
  private static final int SAVED_MAX = 8 * TASKS_PER_SKIP;

  /** It starts full, or a large first task would stop a new scheduler until a node is empty. */
  private final AtomicInteger tasks = new AtomicInteger(SAVED_MAX);

  void taskArrived() {
    if (tasks.get() < SAVED_MAX) {
      tasks.incrementAndGet();
    }
  }

  /** Takes one skip from the budget, if it has one. */
  boolean trySkip() {
    return tasks.getAndUpdate(saved -> saved < TASKS_PER_SKIP ? saved : saved - TASKS_PER_SKIP)
        >= TASKS_PER_SKIP;
  }
}
