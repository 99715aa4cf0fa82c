package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Policy;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Works on the pending calls of a {@link Placer}, oldest first. A round plans on the newest view,
 * commits one transaction, and waits until the watch has its result. So only the plans of the
 * present round are missing from a view. For one thread.
 */
final class PlacementRounds {
  private static final int BATCH_CALLS_MAX = 128;
  private static final int BATCH_VALUE_BYTES_MAX = 1 << 20;
  private static final int LOOKUP_CALLS_MAX = 1_024;

  private final OrdinalClient client;
  private final Host host;
  private final PoolWatch watch;
  private final Machines machines;
  private final MachineChoice choice;
  private List<PendingPlacement> pending = new ArrayList<>();

  private record Entry(PendingPlacement placement, PlacementAttempt attempt, Group group) {}

  PlacementRounds(OrdinalClient client, PoolWatch watch) {
    this.client = client;
    this.host = client.host();
    this.watch = watch;
    this.machines = new Machines(watch.peek());
    this.choice = new MachineChoice(machines, host.random());
  }

  void add(List<PendingPlacement> arrivals) {
    pending.addAll(arrivals);
  }

  boolean isEmpty() {
    return pending.isEmpty();
  }

  /** The order ID of the view on which the last round has planned. */
  OrderId order() {
    return machines.order();
  }

  /** The time until a call's wait or pause is over, but at most {@code longest}. */
  Duration idleTime(Duration longest) {
    long now = host.nanoTime();
    long nanos = longest.toNanos();
    for (PendingPlacement each : pending) {
      nanos = Math.min(nanos, each.call().idleNanos(now));
    }
    return Duration.ofNanos(Math.max(0, nanos));
  }

  /** Runs one round. Returns whether the next one should follow at once. */
  boolean run() {
    machines.follow(watch.peek());
    pending.forEach(each -> each.checkReservation(machines));
    List<Entry> batch = plan();
    OrderId outcomes = batch.isEmpty() ? OrderId.NONE : commit(batch);
    endFinished();
    List<PendingPlacement> unsure =
        pending.stream()
            .filter(each -> each.call().needsCurrentView())
            .limit(LOOKUP_CALLS_MAX)
            .toList();
    if (!unsure.isEmpty()) {
      outcomes = outcomes.max(lookUp(unsure));
    }
    boolean hasWorked = !batch.isEmpty() || !unsure.isEmpty();
    if (hasWorked) {
      failAllUnless(watch.awaitOrder(outcomes));
    }
    return hasWorked;
  }

  /** Tells calls that did not fit whether their tasks exist. Returns the current order ID. */
  private OrderId lookUp(List<PendingPlacement> unsure) {
    List<Key> rows =
        unsure.stream()
            .flatMap(each -> each.call().tasks().stream())
            .map(Task::key)
            .distinct()
            .toList();
    try {
      Snapshot now = client.snapshot();
      Set<Key> existing = now.getAll(rows).keySet();
      unsure.forEach(each -> each.call().viewIsCurrent(existing));
      return now.order();
    } catch (OrdinalException e) {
      if (unsure.size() > 1 && e.kind() == OrdinalException.Kind.REFUSED) {
        // One call that lacks a right must not fail the others.
        OrderId first = lookUp(unsure.subList(0, unsure.size() / 2));
        return first.max(lookUp(unsure.subList(unsure.size() / 2, unsure.size())));
      }
      unsure.forEach(each -> each.fail(e));
      return OrderId.NONE;
    }
  }

  private List<Entry> plan() {
    Set<Key> improved = machines.takeImproved();
    List<Entry> batch = new ArrayList<>();
    long valueBytes = 0;
    for (PendingPlacement each : pending) {
      if (batch.size() == BATCH_CALLS_MAX || valueBytes >= BATCH_VALUE_BYTES_MAX) {
        improved.forEach(machines::reconsider); // The other calls have not seen them.
        break;
      }
      int earlierPlans = machines.plans();
      try {
        PlacementAttempt attempt =
            each.isOver() ? null : each.call().plan(machines, choice, improved, host.nanoTime());
        if (attempt != null) {
          batch.add(new Entry(each, attempt, each.group(attempt, client)));
          valueBytes += attempt.valueBytes();
          // If the store refuses it, these machines stay free, and no view would say so.
          attempt.firstChoices().forEach(machines::reconsider);
        }
      } catch (RuntimeException e) {
        machines.forgetPlansAfter(earlierPlans);
        each.fail(e); // One of the request's functions has thrown, or no lease was granted.
      }
    }
    return batch;
  }

  /** Returns the order ID that a view needs to show why each attempt was accepted or refused. */
  private OrderId commit(List<Entry> batch) {
    Outcome outcome = send(batch);
    if (outcome instanceof Outcome.Committed committed) {
      learn(batch, committed, committed.groups());
      return committed.order();
    }
    if (outcome instanceof Outcome.Refused refused && refused.groups().size() == batch.size()) {
      learn(batch, refused, refused.groups());
      return refused.currentOrder();
    }
    if (batch.size() > 1
        && (outcome instanceof Outcome.Invalid || outcome instanceof Outcome.Refused)) {
      // One call that exceeds a limit or lacks a right must not fail the others.
      OrderId first = commit(batch.subList(0, batch.size() / 2));
      return first.max(commit(batch.subList(batch.size() / 2, batch.size())));
    }
    batch.forEach(each -> each.placement().fail(new NotCommittedException(outcome)));
    return OrderId.NONE;
  }

  private Outcome send(List<Entry> batch) {
    Transaction.Builder transaction = Transaction.blind().policy(Policy.incremental());
    batch.forEach(each -> transaction.group(each.group()));
    try {
      return client.commit(transaction.build());
    } catch (IllegalArgumentException overLimit) {
      return new Outcome.Invalid(String.valueOf(overLimit.getMessage()));
    }
  }

  private void learn(List<Entry> batch, Outcome outcome, List<GroupOutcome> groups) {
    long now = host.nanoTime();
    for (int i = 0; i < batch.size(); i++) {
      PlacementAttempt attempt = batch.get(i).attempt();
      if (groups.get(i) instanceof Refusal refusal) {
        attempt.call().refused(attempt, refusal, now);
      } else {
        attempt.call().accepted(attempt, outcome.orThrow());
      }
    }
  }

  private void endFinished() {
    List<PendingPlacement> all = pending;
    pending = new ArrayList<>(all.size());
    for (PendingPlacement each : all) {
      if (each.isOver()) {
        each.end(client);
      } else {
        pending.add(each);
      }
    }
  }

  /** Waits for {@code view}. If the watch cannot give it, no call can go on. */
  void failAllUnless(CompletableFuture<PoolWatch.View> view) {
    try {
      var _ = view.join();
    } catch (CompletionException e) {
      failAll(Errors.of(e));
    }
  }

  void failAll(OrdinalException cause) {
    pending.forEach(each -> each.fail(cause));
    endFinished();
  }
}
