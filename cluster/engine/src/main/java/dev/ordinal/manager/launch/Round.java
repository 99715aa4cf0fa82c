package dev.ordinal.manager.launch;

import dev.ordinal.client.Outcome;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.LaunchTransaction;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Need;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;

/**
 * One pass of a scheduler. It connects a {@link LaunchPipeline} to the store, and runs it on the
 * caller's thread. It keeps every result until {@link #finish}, so a scheduler should bound its
 * passes.
 *
 * <p>Its methods throw {@link EcsException} if the store does not answer, is full, or denies the
 * write. The round is unusable then, and items in flight may still commit. A new round finds those
 * with tasks obsolete.
 */
public final class Round {
  private static final Duration PAUSE_MIN = Duration.ofMillis(2);
  private static final Duration PAUSE_MAX = Duration.ofMillis(256);

  private final ClusterStore store;
  private final Host host;
  private final ItemPlanner planner;
  private final RoundListener listener;
  private final Backoff backoff;
  private final Deque<CompletableFuture<Answer>> unanswered = new ArrayDeque<>();
  private final SortedMap<Long, ItemResult> results = new TreeMap<>();
  private LaunchPipeline pipeline;
  private int offered;

  /** When the last transaction was sent, plus the time spent waiting since then. */
  private long planningSinceNanos;

  private record Answer(LaunchTransaction transaction, Outcome outcome, long latencyNanos) {}

  Round(ClusterStore store, ItemPlanner planner, RandomGenerator chance, RoundListener listener) {
    this.store = store;
    this.host = store.host();
    this.planningSinceNanos = host.nanoTime();
    this.planner = planner;
    this.listener = listener;
    this.backoff = new Backoff(PAUSE_MIN, PAUSE_MAX, chance);
    this.pipeline = new LaunchPipeline(planner, store.latest(), new Sender());
  }

  /**
   * Plans an item now, on the newest catalog and the launches in flight. It waits only if too many
   * transactions are in flight, or if one of them writes a row that the item uses.
   *
   * @return the result of an item that is blocked or obsolete; empty: the item is on its way
   * @throws IllegalArgumentException if it is too large for a transaction; the round can go on
   */
  public Optional<ItemResult> offer(WorkItem item) {
    long number = pipeline.submit(item);
    offered++;
    try {
      step();
      while (pipeline.hasQueue()) {
        await();
        step();
      }
    } catch (ItemTooLargeException dropped) {
      offered--;
      throw dropped;
    }
    return Optional.ofNullable(results.get(number));
  }

  /**
   * Plans an item that another copy of the scheduler will start, and sends nothing. That copy
   * chooses alike, so the room counts as taken until {@link #finish}.
   *
   * @return as {@link #offer}; {@link #finish} does not list it
   */
  public Optional<ItemResult> leaveToOthers(WorkItem item) {
    return pipeline.leaveToOthers(item);
  }

  /** Tells the strategies how many tasks of each size wait. It replaces the last call. */
  public void expect(Map<Need, Integer> waiting) {
    planner.expect(waiting);
  }

  /** The instances of the newest catalog, with the launches in flight. */
  public Fleet fleet() {
    pipeline.observe(store.latest());
    return pipeline.fleet();
  }

  /**
   * Waits until every item has its result, and {@link ClusterStore#latest} shows all commits. The
   * round can take more items afterwards.
   *
   * @return the results since the last call, in the order of the offers
   */
  public List<ItemResult> finish() {
    List<ItemResult> all = awaitResults();
    while (!pipeline.isIdle()) {
      await();
    }
    results.clear();
    offered = 0;
    pipeline = new LaunchPipeline(planner, store.latest(), new Sender());
    return all;
  }

  /** Returns all results, without waiting for the local copy. */
  List<ItemResult> awaitResults() {
    while (results.size() < offered) {
      pipeline.flush();
      await();
      step();
    }
    return List.copyOf(results.values());
  }

  private void step() {
    while (!unanswered.isEmpty() && unanswered.element().isDone()) {
      Answer answer = unanswered.remove().join();
      listener.answered(answer.outcome(), answer.latencyNanos());
      pipeline.answered(answer.transaction(), answer.outcome());
      if (answer.outcome().isCommitted()) {
        backoff.reset();
      } else if (unanswered.isEmpty() && results.size() < offered) {
        giveWay();
      }
    }
    if (results.size() < offered) {
      pipeline.observe(store.latest());
      pipeline.plan();
    }
  }

  /** Waits for the answer to the oldest transaction in flight, or for the local copy to show it. */
  private void await() {
    long begun = host.nanoTime();
    OptionalLong order = pipeline.awaitedOrder();
    try {
      if (order.isPresent()) {
        pipeline.observe(store.launches().awaitCatalog(order.getAsLong()));
      } else if (!unanswered.isEmpty()) {
        Answer _ = unanswered.element().get();
      }
    } catch (InterruptedException closing) {
      throw shuttingDown();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException("a commit ended without an outcome", impossible);
    }
    planningSinceNanos += host.nanoTime() - begun;
  }

  /** Pauses for a random time, so that competitors do not return together. */
  private void giveWay() {
    try {
      host.sleep(backoff.next());
    } catch (InterruptedException closing) {
      throw shuttingDown();
    }
  }

  static EcsException shuttingDown() {
    Thread.currentThread().interrupt();
    return new EcsException(EcsException.Kind.SERVER, "This program is shutting down.");
  }

  private final class Sender implements LaunchPipeline.Output {
    @Override
    public void send(LaunchTransaction transaction) {
      long now = host.nanoTime();
      unanswered.add(
          store
              .launches()
              .send(transaction)
              .thenApply(outcome -> new Answer(transaction, outcome, host.nanoTime() - now)));
      listener.sent(transaction.launches().size(), now - planningSinceNanos);
      planningSinceNanos = host.nanoTime();
    }

    @Override
    public void ended(long number, ItemResult result) {
      results.put(number, result);
      listener.ended(result);
    }
  }
}
