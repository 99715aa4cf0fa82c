package dev.ordinal.experiment.load;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.Tally;
import dev.ordinal.experiment.plan.JobPlanner;
import dev.ordinal.experiment.plan.NodeChoice;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.experiment.stored.StoreLayout;
import dev.ordinal.experiment.stored.TaskRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Places tasks as fast as the store commits them. It plans on a mirror, and plans a refused task
 * again once the mirror shows the cause.
 *
 * <p>An instance runs once, on the thread that calls {@link #run}.
 */
public final class PlacementLoad {
  private static final int ATTEMPTS_MAX = 1_000;

  private final Settings settings;
  private final OrdinalClient client;
  private final Mirror mirror;
  private final KnownCluster known;
  private final JobPlanner planner;
  private final PlanWriter writer;
  private final Tally tally;
  private final Deque<Batch> queue = new ArrayDeque<>();

  /**
   * Tasks that fitted nowhere while transactions in flight, which may still fail, held capacity.
   */
  private final List<PendingTask> deferred = new ArrayList<>();

  /** Work from the client's threads: one answer for each transaction, and the mirror's events. */
  private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();

  /** Another scheduler may have the same name, but its plans must have other names. */
  private final String planPrefix = UUID.randomUUID().toString().substring(0, 8) + "/";

  private long plans;

  /** Batches that wait for an answer or for the mirror. */
  private int inFlight;

  /**
   * How one scheduler of the load works.
   *
   * @param batch tasks in one transaction
   * @param inFlightMax unanswered transactions
   */
  public record Settings(String name, DemoPolicy policy, int batch, int inFlightMax, long seed) {}

  /** The tasks of one transaction. They are {@code uncertain} if an earlier answer was lost. */
  private record Batch(List<PendingTask> tasks, int attempts, boolean uncertain) {}

  private record Plan(String name, Batch batch, List<Placement> placements) {}

  public PlacementLoad(
      Settings settings, SharedCluster cluster, OrdinalClient client, SchedulerListener listener) {
    this.settings = settings;
    this.client = client;
    this.mirror = cluster.mirror();
    this.known = new KnownCluster(cluster);
    this.planner =
        new JobPlanner(known.view(), settings.policy(), new SplittableRandom(settings.seed()));
    this.writer =
        new PlanWriter(
            settings.name(),
            new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, settings.batch(), 1));
    this.tally = new Tally(listener);
  }

  /**
   * Returns when every task is placed or given up.
   *
   * @throws IllegalStateException if the store lacks the cluster, is full, or rejects a transaction
   */
  public SchedulerReport run(List<PendingTask> tasks) throws InterruptedException {
    enqueue(tasks);
    try (Mirror.Registration _ = mirror.listen(event -> inbox.add(() -> known.apply(event)))) {
      do {
        for (Runnable work = inbox.take(); work != null; work = inbox.poll()) {
          work.run();
        }
        fillWindow();
      } while (inFlight > 0);
    }
    return tally.report(settings.name());
  }

  private void enqueue(List<PendingTask> tasks) {
    Lists.partition(List.copyOf(tasks), settings.batch())
        .forEach(some -> queue.add(new Batch(some, 0, false)));
  }

  private void fillWindow() {
    if (inFlight == 0) {
      enqueue(deferred);
      deferred.clear();
    }
    while (inFlight < settings.inFlightMax() && !queue.isEmpty()) {
      propose(queue.remove());
    }
  }

  private void propose(Batch batch) {
    List<PendingTask> tasks = batch.uncertain() ? withoutPlaced(batch.tasks()) : batch.tasks();
    if (batch.attempts() == ATTEMPTS_MAX) {
      tasks.forEach(task -> tally.unplaced(task, () -> "every attempt failed"));
      return;
    }
    long startNanos = System.nanoTime();
    List<NodeChoice> choices = planner.plan(tasks, 1, false, this::misfit);
    if (!choices.isEmpty()) {
      Plan plan =
          new Plan(
              planPrefix + ++plans, batch, choices.stream().map(NodeChoice::preferred).toList());
      Transaction transaction = writer.write(plan.name(), choices, known);
      known.claim(plan.name(), plan.placements());
      tally.proposed(choices.size(), System.nanoTime() - startNanos);
      send(plan, transaction);
    }
  }

  private void misfit(PendingTask task) {
    if (inFlight > 0) {
      deferred.add(task);
    } else {
      tally.unplaced(task, () -> "it fits on no node");
    }
  }

  private void send(Plan plan, Transaction transaction) {
    inFlight++;
    long sentNanos = System.nanoTime();
    var _ =
        client
            .commitAsync(transaction)
            .thenAccept(outcome -> {
              long latencyNanos = System.nanoTime() - sentNanos;
              inbox.add(() -> settle(plan, outcome, latencyNanos));
            });
  }

  private void settle(Plan plan, Outcome outcome, long latencyNanos) {
    inFlight--;
    tally.answered(outcome, latencyNanos);
    OrderId order = validatedAt(outcome);
    if (outcome.isCommitted()) {
      known.committed(plan.name(), order);
    } else {
      known.giveBack(plan.name());
    }
    List<PendingTask> left = new ArrayList<>();
    for (int index = 0; index < plan.placements().size(); index++) {
      Placement placement = plan.placements().get(index);
      if (outcome instanceof Outcome.Committed done && done.groups().get(index).isAccepted()) {
        tally.placed(placement, order);
      } else {
        left.add(placement.task());
      }
    }
    if (!left.isEmpty()) {
      boolean uncertain = plan.batch().uncertain() || outcome instanceof Outcome.Unknown;
      retry(new Batch(left, plan.batch().attempts() + 1, uncertain), order);
    }
  }

  private static OrderId validatedAt(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed(OrderId order, _, _) -> order;
      case Outcome.Refused(_, OrderId current) -> current;
      case Outcome.TooOld(_, OrderId current) -> current;
      case Outcome.OutOfRange(OrderId current, _) -> current;
      case Outcome.NotAccepted full when full.isStoreFull() ->
          throw new IllegalStateException(full.reason());
      case Outcome.NotAccepted _, Outcome.Unknown _ -> OrderId.NONE;
      case Outcome.Invalid(String reason) ->
          throw new IllegalStateException("the store does not accept a plan: " + reason);
    };
  }

  private void retry(Batch batch, OrderId order) {
    inFlight++;
    var _ =
        mirror
            .awaitOrder(order)
            .whenComplete((_, failure) -> inbox.add(() -> resume(batch, order, failure)));
  }

  private void resume(Batch batch, OrderId order, @Nullable Throwable failure) {
    if (failure != null) {
      throw new IllegalStateException("the mirror ended while tasks were open", failure);
    }
    inFlight--;
    known.caughtUp(order);
    queue.addFirst(batch);
  }

  /** Counts and removes the tasks that exist. If the read fails, a guard protects them. */
  private List<PendingTask> withoutPlaced(List<PendingTask> tasks) {
    Map<Key, Row> placed;
    try {
      placed =
          client.snapshot().getAll(Lists.transform(tasks, task -> StoreLayout.task(task.name())));
    } catch (OrdinalException silent) {
      return tasks;
    }
    List<PendingTask> open = new ArrayList<>();
    for (PendingTask task : tasks) {
      Row row = placed.get(StoreLayout.task(task.name()));
      if (row == null) {
        open.add(task);
      } else {
        TaskRecord stored = TaskRecord.decode(row.value());
        tally.placed(stored.placement(task, known.view().cluster()), row.modifiedAt());
      }
    }
    return open;
  }
}
