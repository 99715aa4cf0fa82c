package dev.ordinal.placer;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Call;
import dev.ordinal.placer.queue.Calls;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.queue.Plan;
import dev.ordinal.placer.queue.Planner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The commits of one plan, and what their results mean for its calls. */
final class Round {
  /** A transaction stays well below the store's limits, so that it does not delay others. */
  private static final int PARTS_MAX = 2_048;

  private static final int GROUPS_MAX = 512;
  private static final int BYTES_MAX = 512 << 10;

  private final Plan plan;
  private final Calls calls;
  private final Orphans orphans;
  private final List<Commit> commits = new ArrayList<>();
  private boolean hasHeld = true;
  private boolean wasBusy;

  /** Items that share a transaction. */
  private static final class Batch<T> {
    final List<T> items = new ArrayList<>();
    final List<Group> groups = new ArrayList<>();
    final Receipt receipt = new Receipt();
    int parts;
    long bytes;

    boolean takes(Group group, long more) {
      return items.isEmpty()
          || (groups.size() < GROUPS_MAX
              && parts + partsOf(group) <= PARTS_MAX
              && bytes + more <= BYTES_MAX
              && !receipt.isFull());
    }

    void add(T item, Group group, long more) {
      items.add(item);
      groups.add(group);
      parts += partsOf(group);
      bytes += more;
    }

    private static int partsOf(Group group) {
      Alternative only = group.alternatives().getFirst();
      return only.guards().size() + only.operations().size();
    }

    Transaction transaction(List<Label> labels) {
      return new Transaction(Origin.NONE, null, Mode.KEYS, Policy.INCREMENTAL, groups, labels);
    }
  }

  Round(Plan plan, Calls calls, Orphans orphans) {
    this.plan = plan;
    this.calls = calls;
    this.orphans = orphans;
    // A claim on a lease that was not granted is refused, and planned again.
    plan.grants().forEach(grant -> commits.add(new Commit(null, grant, _ -> {})));
    reclaim(plan.releases());
    place();
    reclaim(plan.claims());
    commits.addAll(orphans.due());
  }

  List<Commit> commits() {
    return commits;
  }

  /** Whether all results are known, and visible in the records through {@code order}. */
  boolean isOverAt(long order) {
    return commits.stream().allMatch(commit -> commit.isResolvedAt(order));
  }

  /** Acts on all results. Returns whether the next round should wait for a busy store. */
  boolean end(Planner planner) {
    commits.forEach(Commit::handle);
    planner.expire(plan, hasHeld);
    return wasBusy;
  }

  /**
   * The rights for a reservation were checked when its call arrived. The store commits it itself,
   * because it owns the lease, and must be able to end it whatever becomes of those rights.
   */
  private void reclaim(List<Plan.Reclaim> changes) {
    Batch<Plan.Reclaim> batch = new Batch<>();
    for (Plan.Reclaim change : changes) {
      Group group = Groups.of(change);
      long bytes = change.call().request().wireBytes();
      if (!batch.takes(group, bytes)) {
        commitReclaims(batch);
        batch = new Batch<>();
      }
      batch.add(change, group, bytes);
    }
    if (!batch.items.isEmpty()) {
      commitReclaims(batch);
    }
  }

  private void commitReclaims(Batch<Plan.Reclaim> batch) {
    Command command = new Command.Submit(batch.transaction(List.of()), Command.Submit.BY_THE_STORE);
    commits.add(new Commit(null, command, result -> reclaimed(batch.items, result)));
  }

  private void reclaimed(List<Plan.Reclaim> changes, Commit.Result result) {
    wasBusy |= result instanceof Commit.Busy;
    for (int i = 0; i < changes.size(); i++) {
      GroupOutcome outcome = outcomeOf(result, i);
      if (!(outcome instanceof GroupOutcome.Accepted)) {
        hasHeld = false;
        String why = result instanceof Commit.Rejected(_, String text) ? text : null;
        calls.claimFailed(
            changes.get(i).call(),
            outcome instanceof GroupOutcome.Rejected(Refusal refusal) ? refusal.text() : why);
      }
    }
  }

  private void place() {
    Map<Object, Batch<Plan.Placing>> open = new LinkedHashMap<>();
    for (Plan.Placing placing : plan.placements()) {
      Call call = placing.call();
      Group group = Groups.of(placing);
      Object sharers = call.isAlone() ? call : call.client().credentials();
      Batch<Plan.Placing> batch = open.computeIfAbsent(sharers, _ -> new Batch<>());
      if (!batch.takes(group, placing.request().wireBytes())) {
        commitPlacements(batch);
        batch = new Batch<>();
        open.put(sharers, batch);
      }
      batch.add(placing, group, placing.request().wireBytes());
      batch.receipt.add(call.client().name().id(), call.id());
    }
    open.values().forEach(this::commitPlacements);
  }

  private void commitPlacements(Batch<Plan.Placing> batch) {
    Command command =
        new Command.Submit(batch.transaction(List.of(batch.receipt.label(Receipt.PLACES))));
    Client author = batch.items.getFirst().call().client();
    commits.add(new Commit(author, command, result -> placed(batch.items, result)));
  }

  private void placed(List<Plan.Placing> placings, Commit.Result result) {
    for (int i = 0; i < placings.size(); i++) {
      Plan.Placing placing = placings.get(i);
      Call call = placing.call();
      GroupOutcome outcome = outcomeOf(result, i);
      if (outcome instanceof GroupOutcome.Accepted(_, List<Placement> all)
          && result instanceof Commit.Decided(Outcome.Committed(long order, _))) {
        List<Placement> own = all.subList(0, placing.request().tasks().size());
        Answer answer = Answer.placed(call.id(), order, own);
        orphans.adoptIfUntold(call, answer);
        calls.placed(call, answer);
        continue;
      }
      hasHeld = false;
      if (outcome instanceof GroupOutcome.Rejected(Refusal refusal)) {
        refused(placing, refusal, placings.size() > 1);
      } else if (!(result instanceof Commit.Rejected(Answer.Status status, String text))) {
        wasBusy |=
            calls.postponed(
                call, result instanceof Commit.Busy(String why) ? why : result.toString());
      } else if (placings.size() > 1) {
        calls.isolate(call);
      } else {
        calls.failed(call, Answer.of(call.id(), status, text));
      }
    }
  }

  private void refused(Plan.Placing placing, Refusal refusal, boolean wasShared) {
    Call call = placing.call();
    switch (refusal) {
      case Refusal.GuardFailed(Key key) when Groups.newKeys(placing).contains(key) ->
          calls.failed(call, Answer.exists(call.id(), key));
      case Refusal.OnPool onPool
          when onPool.unmet() != null && Groups.newKeys(placing).contains(onPool.unmet().row()) ->
          calls.refused(placing, onPool);
      case Refusal.OnPool onPool
          when wasShared && onPool.problem() == PoolProblem.TOO_MANY_CHANGES ->
          calls.isolate(call);
      case Refusal.RangeTooLarge _ when wasShared -> calls.isolate(call);
      default -> calls.failed(call, Answer.refused(call.id(), refusal.text()));
    }
  }

  /** Null if the group was not judged. */
  private static @Nullable GroupOutcome outcomeOf(Commit.Result result, int group) {
    return switch (result) {
      case Commit.Decided(Outcome.Committed committed) -> committed.groups().get(group);
      case Commit.Decided(Outcome.Refused refused) -> refused.groups().get(group);
      case Commit.Decided _, Commit.Rejected _, Commit.Busy _ -> null;
    };
  }
}
