package dev.ordinal.bench.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.ToLongFunction;

/**
 * The tasks of one {@link Participant}, from their arrival to their end. For one thread at a time.
 *
 * <p>A task that fits nowhere is skipped, as long as the {@link SkipBudget} allows that. Otherwise
 * it waits, and the next round ends one more task for it. So a list of tasks that cannot fill 90 %
 * lowers the allocation, and no store gains by skipping.
 */
final class OwnTasks {
  private static final int ENDS_MAX = 2 * CompetingScheduler.BATCH_MAX;
  private static final double ALLOCATION = 0.9;

  private final CompetingScheduler.Run run;
  private final ClusterTrace trace;
  private final ToLongFunction<Resources> scarcest;
  private final long share;
  private final Queue<Binding> running = new ArrayDeque<>();

  /** The time of the first attempt, for each waiting task. */
  private final Map<Long, Long> firstAttempts = new HashMap<>();

  private long held;
  private long lastPlaced;

  OwnTasks(CompetingScheduler.Run run, int index) {
    this.run = run;
    this.trace = run.scenario().trace();
    this.scarcest = trace.scarcest();
    this.share = (long) (ALLOCATION * trace.capacity(scarcest) / run.schedulers());
    for (int i = index; i < run.present().size(); i += run.schedulers()) {
      hold(run.present().get(i));
    }
  }

  List<Binding> running() {
    return List.copyOf(running);
  }

  boolean isFull() {
    return held + lastPlaced > share;
  }

  /** The allocated share of the scarcest resource, if all participants held as much as this one. */
  double allocation() {
    return ALLOCATION * held / Math.max(1, share);
  }

  /** Removes the tasks that this round ends. {@code unfit} waiting tasks have fitted nowhere. */
  List<Binding> takeEnds(int unfit) {
    List<Binding> ends = new ArrayList<>();
    while (isFull() && canEnd(ends)) {
      endOldest(ends);
    }
    for (int i = 0; i < unfit; i++) {
      endOldest(ends);
    }
    return ends;
  }

  /** Moves the oldest task to {@code ends}, if there is one and a commit can take it. */
  void endOldest(List<Binding> ends) {
    if (canEnd(ends)) {
      ends.add(running.remove());
      held -= scarcest.applyAsLong(trace.need(ends.getLast().task()));
    }
  }

  private boolean canEnd(List<Binding> ends) {
    return ends.size() < ENDS_MAX && !running.isEmpty();
  }

  /** A new task, whose first attempt begins at {@code now}. */
  Long arrive(long now) {
    Long task = run.tasks().getAsLong();
    firstAttempts.put(task, now);
    run.tally().skips().taskArrived();
    return task;
  }

  /** Whether a task that fits nowhere is skipped. Otherwise it waits. */
  boolean skips(Long task) {
    // Without a task to end, waiting would not help.
    boolean isSkipped =
        run.tally().skips().trySkip()
            || running.isEmpty()
            || !trace.fitsAnEmptyNode(trace.need(task));
    if (isSkipped) {
      firstAttempts.remove(task);
      run.tally().skipped();
    }
    return isSkipped;
  }

  /** The store has acknowledged these placements of one round. */
  void placed(List<Binding> bindings) {
    long now = run.tally().now();
    long before = held;
    for (Binding binding : bindings) {
      run.tally().placed(now - Objects.requireNonNull(firstAttempts.remove(binding.task())));
      hold(binding);
    }
    lastPlaced = held - before;
  }

  private void hold(Binding binding) {
    running.add(binding);
    held += scarcest.applyAsLong(trace.need(binding.task()));
  }
}
