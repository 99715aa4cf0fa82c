package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One client: reads, commits, rests, and does one thing at a time. */
final class LoadClient implements Callable<@Nullable Void>, AutoCloseable {
  /** Eight clients then do some thousand operations a second, which two processors can handle. */
  static final long REST_MILLIS_MAX = 8;

  private final int number;
  private final LoadContext context;
  private final Chance chance;
  private final ClientProfile profile;
  private final OrdinalClient client;
  private final Deque<Doubt> doubts = new ArrayDeque<>();
  private int begun;

  /** That of the last read. */
  private HistoryId history = HistoryId.ANY;

  LoadClient(int number, LoadContext context, Chance chance) {
    this(number, context, chance, ClientProfile.of(number));
  }

  LoadClient(int number, LoadContext context, Chance chance, ClientProfile profile) {
    this.number = number;
    this.context = context;
    this.chance = chance;
    this.profile = profile;
    this.client = profile.connect(context.addresses());
  }

  /** What a client has not been told so far, and by which name the store knows it. */
  private record Doubt(
      long began, SeenTransaction transaction, List<SeenRow> seen, Outcome.Unknown outcome) {}

  OrdinalClient client() {
    return client;
  }

  @Override
  public @Nullable Void call() throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      ClientPlan plan = context.workload().draw(chance);
      SeenOperation.Read read = plan.ranges().isEmpty() ? null : read(plan);
      if (read != null || plan.ranges().isEmpty()) {
        commit(plan, read);
      }
    }
    return null;
  }

  /** Null: there was no answer. */
  SeenOperation.@Nullable Read read(ClientPlan plan) {
    long began = System.nanoTime();
    try {
      Snapshot snapshot = client.snapshot(consistency(plan.freshness()));
      List<SeenRow> rows = ClientTerms.rows(snapshot, plan.ranges());
      Reading reading = new Reading(snapshot.order().value(), plan.ranges());
      history = snapshot.history();
      boolean current = plan.freshness() == ClientPlan.Freshness.CURRENT;
      SeenOperation.Read read = new SeenOperation.Read(spanSince(began), current, reading, rows);
      context.recorder().did(read);
      return read;
    } catch (OrdinalException unanswered) {
      if (unanswered.kind() == OrdinalException.Kind.INVALID) {
        throw unanswered;
      }
      return null;
    }
  }

  private Consistency consistency(ClientPlan.Freshness freshness) {
    return switch (freshness) {
      case CURRENT -> Consistency.linearizable();
      case LOCAL -> Consistency.latest();
      case PAST ->
          Consistency.at(OrderId.of(chance.between(0L, context.recorder().lastAcknowledged())));
    };
  }

  /** {@code read} is null if {@code plan} reads nothing. */
  void commit(ClientPlan plan, SeenOperation.@Nullable Read read) {
    begun++;
    SeenTransaction transaction = context.workload().transaction(plan, number + "." + begun, read);
    if (transaction == null) {
      return;
    }
    Transaction.Builder builder = ClientTerms.transaction(transaction, history);
    Transaction sent = (profile.inSession() ? builder : builder.withoutSession()).build();
    List<SeenRow> seen = read == null ? List.of() : read.rows();
    long began = System.nanoTime();
    Outcome outcome = client.commit(sent);
    if (outcome instanceof Outcome.Unknown unknown) {
      doubts.add(new Doubt(began, transaction, seen, unknown));
      context.workload().doubt(transaction);
    } else {
      record(began, transaction, seen, outcome);
    }
  }

  /**
   * Asks the store once more for each answer that did not come, through {@code patient}: what it
   * says then is judged as if it had been said at once.
   */
  void settle(OrdinalClient patient) {
    settleBy(unknown -> unknown.transaction().flatMap(patient::queryOutcome).orElse(unknown));
  }

  /** Nobody can be asked any more: what is in doubt stays so. */
  void leaveInDoubt() {
    settleBy(unknown -> unknown);
  }

  private void settleBy(Function<Outcome.Unknown, Outcome> later) {
    while (!doubts.isEmpty()) {
      Doubt doubt = doubts.getFirst();
      record(doubt.began(), doubt.transaction(), doubt.seen(), later.apply(doubt.outcome()));
      doubts.remove();
    }
  }

  private void record(
      long began, SeenTransaction transaction, List<SeenRow> seen, Outcome outcome) {
    Told told = ClientTerms.told(outcome);
    Span span =
        told instanceof Told.Unknown ? new Span(number, began, Span.NEVER) : spanSince(began);
    context.recorder().did(new SeenOperation.Commit(span, transaction, seen, told));
  }

  private Span spanSince(long began) {
    return new Span(number, began, System.nanoTime());
  }

  @Override
  public void close() {
    client.close();
  }
}
