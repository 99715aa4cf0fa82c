package dev.ordinal.bench.placement;

import dev.ordinal.client.Value;
import dev.ordinal.demo.scheduler.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Scheduler} with its own connection and cache. In each round it ends its oldest tasks and
 * places new ones, so that it keeps its part of a cluster that is 90 % full.
 *
 * <p>A task that fits nowhere is skipped, as long as the {@link SkipBudget} allows that. Otherwise
 * it waits, and the next round ends one more task for it. So a list of tasks that cannot fill 90 %
 * lowers the allocation, and no store gains by skipping.
 */
public final class CompetingScheduler implements PlacementStore.Listener {
  /** The largest batch. With its ends, it stays within every system's limit of operations. */
  public static final int BATCH_MAX = 128;

  /**
   * The most tasks that all schedulers should place at a time. More would not fit into the free
   * tenth of the openb cluster and the capacity that their ends free, and would be skipped.
   */
  public static final int TASKS_UNDER_WAY_MAX = 2_048;

  private static final int ENDS_MAX = 2 * BATCH_MAX;
  private static final double ALLOCATION = 0.9;

  private final Run run;
  private final PlacementStore store;
  private final ClusterCache cache;
  private final ClusterTrace trace;
  private final NodeChoice policy;
  private final ToLongFunction<Resources> scarcest;
  private final long share;
  private final Queue<Binding> running = new ArrayDeque<>();

  private final Scheduler<Long, Integer> scheduler;

  /** The time of the first attempt, for each waiting task. */
  private final Map<Long, Long> firstAttempts = new HashMap<>();

  /** The waiting tasks that fitted nowhere in the last round. */
  private int unfit;

  private long held;
  private long lastPlaced;
  private long position;
  private long awaitedPosition;
  private CompletableFuture<Long> caughtUp = CompletableFuture.completedFuture(0L);
  private @Nullable Throwable failure;

  /**
   * What the schedulers of a run share.
   *
   * @param present the bindings at the start
   * @param batch the most tasks that a round places
   * @param tasks gives the number of each new task
   * @param rows gives the value of each new row
   */
  public record Run(
      Scenario scenario,
      List<Binding> present,
      int schedulers,
      int batch,
      LongSupplier tasks,
      Supplier<Value> rows,
      PlacementTally tally) {}

  /** The scheduler {@code index}, from 0. It takes over its part of the present tasks. */
  public CompetingScheduler(Run run, int index, PlacementStore store) {
    this.run = run;
    this.store = store;
    this.scheduler = new Scheduler<>(run.batch);
    this.trace = run.scenario.trace();
    this.scarcest = trace.scarcest();
    this.cache = new ClusterCache(trace, run.present);
    this.policy = new NodeChoice(run.scenario, index, run.schedulers);
    this.share = (long) (ALLOCATION * trace.capacity(scarcest) / run.schedulers);
    for (int i = index; i < run.present.size(); i += run.schedulers) {
      hold(run.present.get(i));
    }
  }

  /** Decides and commits. The future completes when the cache knows the result. */
  public CompletableFuture<?> round() {
    return store.commit(decide()).thenCompose(this::answered);
  }

  /** The tasks that the store has acknowledged, and that this scheduler has not ended. */
  public synchronized List<Binding> running() {
    return List.copyOf(running);
  }

  /** Whether the next round must end tasks to stay within this scheduler's part. */
  public synchronized boolean isFull() {
    return held + lastPlaced > share;
  }

  private synchronized Decision decide() {
    run.tally.decided(cache.allocation());
    List<Binding> ends = new ArrayList<>();
    while (isFull() && canEnd(ends)) {
      ends.add(endOldest());
    }
    for (int i = 0; i < unfit && canEnd(ends); i++) {
      ends.add(endOldest());
    }
    List<Decision.Choice> choices = new ArrayList<>();
    for (Scheduler.Choice<Long, Integer> each : scheduler.decide(new Batch(ends))) {
      int placementsSeen = cache.placementsSeen(each.candidates().getFirst());
      choices.add(
          new Decision.Choice(each.task(), each.candidates(), placementsSeen, run.rows.get()));
    }
    if (choices.isEmpty() && ends.isEmpty() && !running.isEmpty()) {
      // A transaction must do something.
      ends.add(endOldest());
    }
    unfit = scheduler.waiting() - choices.size();
    return new Decision(position, ends, choices);
  }

  private boolean canEnd(List<Binding> ends) {
    return ends.size() < ENDS_MAX && !running.isEmpty();
  }

  private Binding endOldest() {
    Binding oldest = running.remove();
    held -= scarcest.applyAsLong(trace.need(oldest.task()));
    return oldest;
  }

  /** The tasks of one round, and the capacity that is free after its ends. */
  private final class Batch implements Scheduler.Plan<Long, Integer> {
    private final Resources[] free;
    private final long now = run.tally.now();
    private int drawn;

    Batch(List<Binding> ends) {
      this.free = cache.freeAfter(ends);
    }

    @Override
    public @Nullable Long nextTask() {
      if (drawn++ >= trace.requests().size()) {
        return null;
      }
      Long task = run.tasks.getAsLong();
      firstAttempts.put(task, now);
      run.tally.skips().taskArrived();
      return task;
    }

    @Override
    public List<Integer> candidates(Long task) {
      return policy.of(trace.need(task), free);
    }

    @Override
    public void take(Long task, Integer node) {
      free[node] = free[node].minus(trace.need(task));
    }

    @Override
    public boolean givesUp(Long task) {
      // Without a task to end, waiting would not help.
      boolean isSkipped =
          run.tally.skips().trySkip()
              || running.isEmpty()
              || !trace.fitsAnEmptyNode(trace.need(task));
      if (isSkipped) {
        firstAttempts.remove(task);
        run.tally.skipped();
      }
      return isSkipped;
    }
  }

  private synchronized CompletableFuture<Long> answered(PlacementStore.Answer answer) {
    long now = run.tally.now();
    long before = held;
    for (Binding binding : answer.placed()) {
      Long task = binding.task();
      scheduler.placed(task);
      run.tally.placed(now - Objects.requireNonNull(firstAttempts.remove(task)));
      hold(binding);
    }
    lastPlaced = held - before;
    run.tally.refused(scheduler.waiting() - unfit);
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    awaitedPosition = answer.position();
    caughtUp =
        position >= awaitedPosition
            ? CompletableFuture.completedFuture(position)
            : new CompletableFuture<>();
    return caughtUp;
  }

  private void hold(Binding binding) {
    running.add(binding);
    held += scarcest.applyAsLong(trace.need(binding.task()));
  }

  @Override
  public synchronized void committed(long reached, List<Binding> ended, List<Binding> placed) {
    try {
      cache.apply(ended, placed);
      position = reached;
    } catch (IllegalStateException overbooked) {
      failed(overbooked);
    }
  }

  @Override
  public synchronized void measured(int node, Resources free) {
    cache.set(node, free);
  }

  @Override
  public synchronized void delivered() {
    if (position >= awaitedPosition) {
      caughtUp.complete(position);
    }
  }

  @Override
  public synchronized void failed(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
    caughtUp.completeExceptionally(cause);
  }
}
