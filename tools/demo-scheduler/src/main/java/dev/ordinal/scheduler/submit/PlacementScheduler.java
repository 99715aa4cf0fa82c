package dev.ordinal.scheduler.submit;

import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.Transaction;
import dev.ordinal.scheduler.cluster.Node;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.placement.NodeChoice;
import dev.ordinal.scheduler.plan.Detection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * An optimistic, shared-state scheduler. Any number of them can place tasks in one store at the
 * same time.
 *
 * <p>It plans on a mirror of the store, minus its own pending plans, and pipelines several
 * transactions. A refused task is planned again once the mirror has reached the order ID of the
 * refusal. It always terminates, because each task gets a bounded number of attempts.
 *
 * <p>An instance runs once, entirely on the thread that calls {@link #run}. Its inbox holds at most
 * one answer per transaction in flight, plus the mirror's events, which it handles much faster than
 * the store commits.
 */
public final class PlacementScheduler {
  private final SchedulerSettings settings;
  private final OrdinalClient client;
  private final Mirror mirror;
  private final KnownCluster known;
  private final Agenda agenda;
  private final Proposer proposer;
  private final Tally tally;
  private final BlockingQueue<Signal> inbox = new LinkedBlockingQueue<>();

  /** The number of proposals in flight for each node. */
  private final Map<Node, Integer> busyNodes = new HashMap<>();

  private int inFlight;

  /**
   * The pipeline depth with {@link Detection#JOURNAL}. Each plan depends on the previous one, so a
   * refusal fails all later ones. The depth doubles with each commit, and falls to 1 after a
   * refusal.
   */
  private int chainMax = 1;

  /** A message from the client's thread to the scheduler's. */
  private sealed interface Signal {
    /** The mirror has moved. */
    record Mirrored(MirrorEvent event) implements Signal {}

    /** A proposal was answered, {@code latencyNanos} after it was sent. */
    record Answered(Proposal proposal, Outcome outcome, long latencyNanos) implements Signal {}

    /** The mirror knows everything through {@code order}, whether or not it had rows for it. */
    record CaughtUp(OrderId order) implements Signal {}

    /** The mirror will never reach the awaited order ID, because it or its client was closed. */
    record MirrorEnded(Throwable cause) implements Signal {}
  }

  /**
   * A scheduler for {@code tasks}.
   *
   * @param cluster any number of schedulers may have the same
   */
  public PlacementScheduler(
      SchedulerSettings settings,
      SharedCluster cluster,
      List<PendingTask> tasks,
      OrdinalClient client,
      SchedulerListener listener) {
    this.settings = settings;
    this.client = client;
    this.mirror = cluster.mirror();
    this.known = new KnownCluster(cluster);
    this.agenda = new Agenda(tasks, settings.shape().batch());
    this.tally = new Tally(listener);
    this.proposer = new Proposer(settings, known, agenda, tally, client::snapshot);
  }

  /** The tasks of scheduler {@code index} of {@code schedulers}: every i with i mod N = index. */
  public static List<PendingTask> share(List<PendingTask> tasks, int index, int schedulers) {
    List<PendingTask> share = new ArrayList<>();
    for (int i = index; i < tasks.size(); i += schedulers) {
      share.add(tasks.get(i));
    }
    return share;
  }

  /**
   * Places what can be placed, and returns when every task is placed or given up.
   *
   * @throws InterruptedException if the thread is interrupted; proposals under way may take effect
   * @throws IllegalStateException if the store does not hold the cluster, or refuses a transaction
   *     as invalid
   */
  public SchedulerReport run() throws InterruptedException {
    try (Mirror.Registration _ = mirror.listen(event -> inbox.add(new Signal.Mirrored(event)))) {
      handle(inbox.take());
      proposeAll();
      while (inFlight > 0 || !agenda.isEmpty()) {
        handle(inbox.take());
        proposeAll();
      }
    }
    return tally.report(settings.name());
  }

  /** Proposes until the pipeline is full. */
  private void proposeAll() {
    while (inFlight < inFlightLimit()) {
      long startNanos = System.nanoTime();
      switch (proposer.next(inFlight, busyNodes.keySet())) {
        case Proposer.Step.Send(Proposal proposal, Transaction transaction) -> {
          tally.proposed(proposal.members().size(), proposal.sentNanos() - startNanos);
          send(proposal, transaction);
        }
        case Proposer.Step.Again() -> {}
        case Proposer.Step.Wait() -> {
          return;
        }
      }
    }
  }

  private int inFlightLimit() {
    int max = settings.inFlightMax();
    return settings.shape().detection() == Detection.JOURNAL ? Math.min(chainMax, max) : max;
  }

  private void send(Proposal proposal, Transaction transaction) {
    inFlight++;
    Proposal.nodes(proposal.members()).forEach(node -> busyNodes.merge(node, 1, Integer::sum));
    CompletableFuture<Void> _ =
        client
            .commitAsync(transaction)
            .thenAccept(outcome -> {
              long latencyNanos = System.nanoTime() - proposal.sentNanos();
              inbox.add(new Signal.Answered(proposal, outcome, latencyNanos));
            });
  }

  private void handle(Signal first) {
    for (Signal signal = first; signal != null; signal = inbox.poll()) {
      switch (signal) {
        case Signal.Mirrored(var event) -> known.apply(event);
        case Signal.CaughtUp(OrderId order) -> known.caughtUp(order);
        case Signal.MirrorEnded(Throwable cause) ->
            throw new IllegalStateException("the mirror ended while tasks were open", cause);
        case Signal.Answered(Proposal proposal, Outcome outcome, long latencyNanos) -> {
          inFlight--;
          chainMax = outcome.isCommitted() ? Math.min(2 * chainMax, settings.inFlightMax()) : 1;
          Proposal.nodes(proposal.members()).forEach(this::noLongerBusy);
          tally.answered(outcome, latencyNanos);
          settle(proposal, outcome);
        }
      }
    }
  }

  private void noLongerBusy(Node node) {
    busyNodes.computeIfPresent(node, (_, count) -> count == 1 ? null : count - 1);
  }

  private void settle(Proposal proposal, Outcome outcome) {
    Bundle bundle = proposal.bundle().proposedOnce();
    if (!outcome.isCommitted()) {
      known.refused(proposal.plan());
    }
    switch (outcome) {
      case Outcome.Committed(OrderId order, List<GroupOutcome> groups) -> {
        settleMembers(proposal, order, groups);
        again(refusedTasks(bundle, groups), order);
      }
      case Outcome.Refused(List<GroupOutcome> groups, OrderId currentOrder) -> {
        groups.forEach(this::countRefusal);
        again(bundle, currentOrder);
      }
      case Outcome.TooOld(OrderId _, OrderId currentOrder) -> again(bundle, currentOrder);
      case Outcome.OutOfRange(OrderId currentOrder, var _) -> again(bundle, currentOrder);
      case Outcome.NotAccepted full when full.isStoreFull() ->
          throw new IllegalStateException(full.reason());
      case Outcome.NotAccepted _ -> again(bundle, OrderId.NONE);
      case Outcome.Unknown _ -> again(bundle.asUncertain(), OrderId.NONE);
      case Outcome.Invalid(String reason) ->
          throw new IllegalStateException("the store does not accept a plan: " + reason);
    }
  }

  private void settleMembers(Proposal proposal, OrderId order, List<GroupOutcome> groups) {
    List<Node> nodes = new ArrayList<>();
    for (int index = 0; index < proposal.members().size(); index++) {
      NodeChoice member = proposal.members().get(index);
      if (groups.get(index) instanceof GroupOutcome.Accepted(int alternative)) {
        Placement placement = member.alternatives().get(alternative);
        nodes.add(placement.node());
        tally.placed(placement, order);
      } else {
        countRefusal(groups.get(index));
      }
    }
    known.committed(proposal.plan(), order, nodes);
  }

  private void countRefusal(GroupOutcome group) {
    if (group instanceof GroupOutcome.Refused(Refusal refusal)) {
      tally.refused(refusal);
    }
  }

  private static Bundle refusedTasks(Bundle bundle, List<GroupOutcome> groups) {
    List<PendingTask> refused = new ArrayList<>();
    for (int index = 0; index < groups.size(); index++) {
      if (!groups.get(index).isAccepted()) {
        refused.add(bundle.tasks().get(index));
      }
    }
    return bundle.with(refused);
  }

  /** Queues the tasks to be planned again once the mirror has reached {@code order}. */
  private void again(Bundle bundle, OrderId order) {
    if (bundle.tasks().isEmpty()) {
      return;
    }
    agenda.putWaiting(bundle.readyAt(order));
    if (known.shownOrder().isBefore(order)) {
      CompletableFuture<Void> _ =
          mirror
              .awaitOrder(order)
              .handle((view, failure) -> {
                inbox.add(
                    failure == null
                        ? new Signal.CaughtUp(view.order())
                        : new Signal.MirrorEnded(failure));
                return null;
              });
    }
  }
}
