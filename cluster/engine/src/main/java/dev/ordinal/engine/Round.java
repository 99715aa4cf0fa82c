package dev.ordinal.engine;

import dev.ordinal.client.Outcome;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.engine.commit.LaunchSender;
import dev.ordinal.engine.commit.LaunchTransaction;
import dev.ordinal.engine.planning.ItemPlanner;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.ClusterStore;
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
 * A round is one pass of a scheduler; {@link #run} shows its steps. It connects a {@link
 * LaunchPipeline} to the store, and runs it on the caller's thread. It keeps every result until
 * {@link #finish}, so a scheduler should bound its passes.
 *
 * <p>Its methods throw {@link EcsException} if the store does not answer, is full, or denies the
 * write. The round is unusable then, and items in flight may still commit. A new round finds their
 * tasks, and reports those items as obsolete.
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

  /** Planning time counts from here. Each send resets it, and each wait moves it forward. */
  private long planningSinceNanos;

  /** Says how long a pass runs. */
  private enum Until {
    /** Every offered item is planned. */
    PLANNED,
    /** Every offered item has its result. */
    ENDED
  }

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
      run(Until.PLANNED);
    } catch (ItemTooLargeException dropped) {
      offered--;
      throw dropped;
    }
    return Optional.ofNullable(results.get(number));
  }

  /**
   * Plans an item that another copy of the scheduler will start, and sends nothing. That copy
   * chooses the same instances, so their resources count as taken until {@link #finish}.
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

  /** Returns the instances of the newest catalog, with the launches in flight. */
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
    pipeline.flush();
    run(Until.ENDED);
    return List.copyOf(results.values());
  }

  /** Runs the pass. A scheduler may then ask {@link Preemption} about the blocked items. */
  private void run(Until goal) {
    while (true) {
      // 1. Read the store's answers. A committed item ends. A refused one waits for step 2.
      readAnswers();
      if (results.size() == offered) {
        return;
      }

      // 2. Take a snapshot: the newest catalog, plus this round's launches that it lacks. A refused
      //    item returns to the queue once the catalog shows the cause.
      pipeline.observe(store.latest());

      // 3. Plan the queued items in their order. For each, ItemPlanner checks the premises and the
      //    quota, chooses instances, and encodes the guards and writes. The item then ends as
      //    obsolete or blocked, or joins the open transaction. A full transaction is sent at once.
      pipeline.plan();

      // 4. Return if the scheduler can offer its next item, or if every item has its result.
      if (goal == Until.PLANNED ? !pipeline.hasQueue() : results.size() == offered) {
        return;
      }

      // 5. Send the open transaction if no further item will join it.
      if (goal == Until.ENDED) {
        pipeline.flush();
      }

      // 6. Wait for the oldest transaction in flight.
      await();
    }
  }

  private void readAnswers() {
    while (!unanswered.isEmpty() && unanswered.element().isDone()) {
      Answer answer = unanswered.remove().join();
      listener.answered(answer.outcome(), answer.latencyNanos());
      pipeline.answered(answer.transaction(), answer.outcome());
      if (answer.outcome().isCommitted()) {
        backoff.reset();
      } else if (unanswered.isEmpty() && results.size() < offered) {
        backOff();
      }
    }
  }

  /** Waits for the answer to the oldest transaction in flight, or for the local copy to show it. */
  private void await() {
    long begun = host.nanoTime();
    OptionalLong order = pipeline.awaitedOrder();
    try {
      if (order.isPresent()) {
        pipeline.observe(store.await(order.getAsLong()));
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
  private void backOff() {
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
          new LaunchSender(store)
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
