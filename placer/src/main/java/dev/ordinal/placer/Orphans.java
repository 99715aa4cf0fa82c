package dev.ordinal.placer;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Call;
import dev.ordinal.placer.queue.Calls;
import dev.ordinal.placer.queue.Client;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Undoes placements that nobody wants: their call was withdrawn, or their client has gone. */
final class Orphans {
  /** So long may a client take to return for a placement that it has not heard of. */
  private static final long GRACE_MILLIS = 10_000;

  private static final long BUSY_MILLIS = 100;
  private static final int UNDOS_PER_ROUND = 256;

  private final Calls calls;
  private final Predicate<Client.Name> isReturning;
  private final Map<Id, Orphan> orphans = new LinkedHashMap<>();
  private long now;

  private record Id(Client.Name client, long call) {}

  /** {@code placed}: the answer that is taken back. */
  private record Orphan(Client client, Answer placed, long dueAt) {}

  /** {@code isReturning}: whether a client is still sending its calls again. */
  Orphans(Calls calls, Predicate<Client.Name> isReturning) {
    this.calls = calls;
    this.isReturning = isReturning;
  }

  void setTime(long millis) {
    now = millis;
  }

  void adoptIfUntold(Call call, Answer placed) {
    if (call.client().isClosed() && call.request().isUndoable()) {
      add(call.client(), placed, call.wasWithdrawn() ? now : now + GRACE_MILLIS);
    }
  }

  /** The client gets WITHDRAWN when it is done. */
  void undo(Client client, Answer placed) {
    add(client, placed, now);
  }

  private void add(Client client, Answer placed, long dueAt) {
    orphans.put(new Id(client.name(), placed.id()), new Orphan(client, placed, dueAt));
  }

  /** The client has been told of the placement after all. */
  void forget(Client.Name client, long call) {
    orphans.remove(new Id(client, call));
  }

  int size() {
    return orphans.size();
  }

  boolean hasDue() {
    return !orphans.isEmpty() && orphans.values().stream().anyMatch(this::isDue);
  }

  /** Whether {@code client} still awaits the answer to an undo. */
  boolean owes(Client client) {
    return orphans.values().stream().anyMatch(orphan -> orphan.client == client);
  }

  private boolean isDue(Orphan orphan) {
    return orphan.dueAt <= now
        && !(orphan.client.isClosed() && isReturning.test(orphan.client.name()));
  }

  List<Commit> due() {
    return orphans.isEmpty()
        ? List.of()
        : orphans.values().stream()
            .filter(this::isDue)
            .limit(UNDOS_PER_ROUND)
            .map(this::commit)
            .toList();
  }

  /** A row that has been deleted and placed again since belongs to another call. */
  private Commit commit(Orphan orphan) {
    Answer placed = orphan.placed;
    List<Step> steps = new ArrayList<>();
    for (Placement row : placed.placements()) {
      Condition isSame =
          new Condition(
              new Condition.OneKey(row.key()),
              Condition.Comparison.EQUAL,
              new Condition.CreatedAt(placed.order()));
      steps.add(
          new Step.Branch(
              List.of(isSame), List.of(new Operation.Delete(row.key(), true)), List.of()));
    }
    List<Label> labels = List.of(Receipt.undoing(orphan.client.name().id(), placed.id()));
    Transaction undo =
        new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, List.of(), labels, steps);
    return new Commit(orphan.client, new Command.Submit(undo), result -> undone(orphan, result));
  }

  private void undone(Orphan orphan, Commit.Result result) {
    long id = orphan.placed.id();
    if (result instanceof Commit.Busy) {
      add(orphan.client, orphan.placed, now + BUSY_MILLIS);
    } else {
      orphans.remove(new Id(orphan.client.name(), id), orphan);
      calls.send(
          orphan.client,
          result instanceof Commit.Rejected(var status, String text)
              ? Answer.of(id, status, text)
              : Answer.withdrawn(id));
    }
  }
}
