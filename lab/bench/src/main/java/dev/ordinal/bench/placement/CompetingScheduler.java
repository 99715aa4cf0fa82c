package dev.ordinal.bench.placement;

import dev.ordinal.client.Value;
import dev.ordinal.demo.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link Scheduler} with its own cache, which chooses the nodes of its tasks. */
public final class CompetingScheduler implements Participant, PlacementStore.Listener {
  /** The largest batch. With its ends, it stays within every system's limit of operations. */
  public static final int BATCH_MAX = 128;

  /**
   * The most tasks that all schedulers should place at a time. More would not fit into the free
   * tenth of the openb cluster and the capacity that their ends free, and would be skipped.
   */
  public static final int TASKS_UNDER_WAY_MAX = 2_048;

  private final Run run;
  private final PlacementStore store;
  private final ClusterCache cache;
  private final ClusterTrace trace;
  private final NodeChoice policy;
  private final OwnTasks tasks;
  private final Scheduler<Long, Integer> scheduler;

  /** The waiting tasks that fitted nowhere in the last round. */
  private int unfit;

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
    this.cache = new ClusterCache(trace, run.present);
    this.policy = new NodeChoice(run.scenario, index, run.schedulers);
    this.tasks = new OwnTasks(run, index);
  }

  /** Decides and commits. The future completes when the cache knows the result. */
  @Override
  public CompletableFuture<?> round() {
    return store.commit(decide()).thenCompose(this::answered);
  }

  @Override
  public synchronized List<Binding> running() {
    return tasks.running();
  }

  @Override
  public synchronized boolean isFull() {
    return tasks.isFull();
  }

  private synchronized Decision decide() {
    run.tally.decided(cache.allocation());
    List<Binding> ends = tasks.takeEnds(unfit);
    List<Decision.Choice> choices = new ArrayList<>();
    for (Scheduler.Choice<Long, Integer> each : scheduler.decide(new Batch(ends))) {
      int placementsSeen = cache.placementsSeen(each.candidates().getFirst());
      choices.add(
          new Decision.Choice(each.task(), each.candidates(), placementsSeen, run.rows.get()));
    }
    if (choices.isEmpty() && ends.isEmpty()) {
      // A transaction must do something.
      tasks.endOldest(ends);
    }
    unfit = scheduler.waiting() - choices.size();
    return new Decision(position, ends, choices);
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
      return drawn++ < trace.requests().size() ? tasks.arrive(now) : null;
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
      return tasks.skips(task);
    }
  }

  private synchronized CompletableFuture<Long> answered(PlacementStore.Answer answer) {
    tasks.placed(answer.placed());
    answer.placed().forEach(binding -> scheduler.placed(binding.task()));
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
