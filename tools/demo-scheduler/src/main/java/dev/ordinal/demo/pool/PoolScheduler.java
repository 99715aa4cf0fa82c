package dev.ordinal.demo.pool;

import com.google.common.collect.Lists;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mode;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.demo.run.Tally;
import dev.ordinal.demo.scheduler.NodePools;
import dev.ordinal.demo.scheduler.Scheduler;
import dev.ordinal.demo.scheduler.Scheduler.Choice;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs one {@link Scheduler} until its tasks are placed or given up. For one thread at a time. */
final class PoolScheduler implements AutoCloseable {
  private static final Value RUNNING = Value.of("running");

  /** How often a transaction is sent while the store does not decide it. */
  private static final int SENDS_MAX = 10;

  private static final long WATCH_SECONDS_MAX = 120;

  private final OrdinalClient client;
  private final NodePool cluster;
  private final String name;
  private final PlanShape shape;
  private final DemoPlan plan;
  private final NodePools pools;
  private final Scheduler<PendingTask, Placement> scheduler;

  private record Answer(Outcome outcome, long latencyNanos) {}

  private record Sent(
      List<Choice<PendingTask, Placement>> choices,
      Transaction transaction,
      CompletableFuture<Answer> answer) {}

  PoolScheduler(OrdinalClient client, NodePool cluster, SchedulerSettings settings) {
    this.client = client;
    this.cluster = cluster;
    this.name = settings.name();
    this.shape = settings.shape();
    this.plan = new DemoPlan(cluster, settings);
    this.pools = new NodePools(client, cluster.size(), plan::update);
    // Small transactions are sent together, unless they read, and so would conflict.
    int together =
        shape.detection() == Detection.RESOURCE
            ? Math.max(1, SchedulerSettings.TASKS_IN_FLIGHT / shape.batch())
            : 1;
    this.scheduler = new Scheduler<>(together * shape.batch());
  }

  void load() throws InterruptedException {
    await(pools.load());
  }

  SchedulerReport run(Iterator<PendingTask> tasks, SchedulerListener listener)
      throws InterruptedException, ExecutionException {
    Tally tally = new Tally(listener);
    while (tasks.hasNext() || scheduler.waiting() > 0) {
      long began = System.nanoTime();
      List<Choice<PendingTask, Placement>> choices = scheduler.decide(plan.next(tasks, tally));
      long decidingNanos = System.nanoTime() - began;
      List<Sent> sent = new ArrayList<>();
      for (List<Choice<PendingTask, Placement>> batch : Lists.partition(choices, shape.batch())) {
        tally.proposed(batch.size(), decidingNanos);
        sent.add(send(batch, transaction(batch)));
      }
      OrderId reached = OrderId.NONE;
      for (Sent each : sent) {
        reached = reached.max(settle(each, tally));
      }
      await(pools.catchUp(reached));
    }
    return tally.report(name);
  }

  private Transaction transaction(List<Choice<PendingTask, Placement>> choices) {
    Transaction.Builder transaction =
        switch (shape.detection()) {
          case RESOURCE -> Transaction.blind();
          case NODE -> reading();
          case JOURNAL -> reading().mode(Mode.JOURNAL);
        };
    for (Choice<PendingTask, Placement> choice : choices) {
      Key task = PoolRows.key(choice.task());
      Group.Builder group = NodePools.placement(task, RUNNING, demands(choice.candidates()));
      if (shape.detection() == Detection.NODE) {
        choice.candidates().forEach(each -> group.read(NodePools.key(each.node().position())));
      }
      // With this guard, the transaction can be sent again if its answer is lost.
      transaction.group(group.require(Guard.absent(task)).build());
    }
    return transaction
        .label("scheduler", name)
        .policy(shape.commit() == CommitMode.GANG ? Policy.all() : Policy.incremental())
        .build();
  }

  private Transaction.Builder reading() {
    return Transaction.reading(pools.seen().history(), pools.seen().order());
  }

  /** Successive candidates share a demand if the task would get the same devices on them. */
  private List<Demand> demands(List<Placement> candidates) {
    List<Demand> demands = new ArrayList<>();
    List<Integer> nodes = new ArrayList<>();
    for (int i = 0; i < candidates.size(); i++) {
      Placement each = candidates.get(i);
      nodes.add(each.node().position());
      if (i + 1 == candidates.size() || !candidates.get(i + 1).devices().equals(each.devices())) {
        Amounts amounts = PoolRows.amounts(each);
        demands.add(pools.demand(amounts, nodes));
        nodes.clear();
      }
    }
    return demands;
  }

  private Sent send(List<Choice<PendingTask, Placement>> choices, Transaction transaction) {
    long began = System.nanoTime();
    return new Sent(
        choices,
        transaction,
        client
            .commitAsync(transaction)
            .thenApply(outcome -> new Answer(outcome, System.nanoTime() - began)));
  }

  /** Records the tasks that a transaction has placed, and returns an order ID that shows them. */
  private OrderId settle(Sent first, Tally tally) throws InterruptedException, ExecutionException {
    Outcome outcome = outcome(first, tally);
    int sends = 1;
    while (outcome instanceof Outcome.Unknown || outcome instanceof Outcome.NotAccepted) {
      if (sends++ == SENDS_MAX) {
        throw new StoreFailure("the store does not commit: " + outcome, null);
      }
      tally.proposed(first.choices().size(), 0);
      outcome = outcome(send(first.choices(), first.transaction()), tally);
    }
    if (sends > 1 || outcome instanceof Outcome.TooOld) {
      return readPlacements(first.choices(), tally);
    } else if (outcome instanceof Outcome.Refused refused) {
      return refused.currentOrder();
    }
    Outcome.Committed committed = outcome.orThrow();
    for (Choice<PendingTask, Placement> choice : first.choices()) {
      int node = committed.poolOf(PoolRows.key(choice.task())).map(NodePools::node).orElse(-1);
      for (Placement candidate : choice.candidates()) {
        if (candidate.node().position() == node) {
          placed(candidate, committed.order(), tally);
        }
      }
    }
    return committed.order();
  }

  private static Outcome outcome(Sent sent, Tally tally)
      throws InterruptedException, ExecutionException {
    Answer answer = sent.answer().get();
    tally.answered(answer.outcome(), answer.latencyNanos());
    return answer.outcome();
  }

  /** After a lost answer, only the rows tell which tasks are placed. */
  private OrderId readPlacements(List<Choice<PendingTask, Placement>> choices, Tally tally) {
    Snapshot now = client.snapshot();
    for (Choice<PendingTask, Placement> choice : choices) {
      now.get(PoolRows.key(choice.task()))
          .ifPresent(row ->
              placed(PoolRows.placement(choice.task(), row, cluster), row.modifiedAt(), tally));
    }
    return now.order();
  }

  private void placed(Placement placement, OrderId order, Tally tally) {
    scheduler.placed(placement.task());
    tally.placed(placement, order);
  }

  private static void await(CompletableFuture<?> watched) throws InterruptedException {
    try {
      watched.get(WATCH_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      String why =
          failure.getCause() == null ? "no answer in time" : failure.getCause().getMessage();
      throw new StoreFailure("the store does not send its pools: " + why, failure);
    }
  }

  @Override
  public void close() {
    pools.close();
  }
}
