package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.TransactionView;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A client that calls {@code transact} on a mirror of some prefixes. Its transactions read keys and
 * ranges inside the mirror, outside it, and across its borders.
 */
final class MirrorClient implements Callable<@Nullable Void> {
  private final int number;
  private final List<String> prefixes;
  private final LoadContext context;
  private final Chance chance;
  private int begun;

  MirrorClient(int number, List<String> prefixes, LoadContext context, Chance chance) {
    this.number = number;
    this.prefixes = prefixes;
    this.context = context;
    this.chance = chance;
  }

  /** One run of the body. The transaction is null if it wrote nothing. */
  private record Attempt(SeenOperation.Read read, @Nullable SeenTransaction transaction) {}

  @Override
  public @Nullable Void call() throws InterruptedException {
    try (OrdinalClient client = ClientProfile.PATIENT.connect(context.addresses());
        Mirror mirror = client.mirror(prefixes.stream().map(ClientTerms::key).toList())) {
      while (context.rest(chance, LoadClient.REST_MILLIS_MAX)) {
        ClientPlan plan = context.workload().draw(chance);
        if (!plan.ranges().isEmpty()) {
          transact(client, mirror, plan);
        }
      }
    }
    return null;
  }

  private void transact(OrdinalClient client, Mirror mirror, ClientPlan plan) {
    long began = System.nanoTime();
    List<Attempt> attempts = new ArrayList<>();
    try {
      var result = client.transact(mirror, view -> attempts.add(attempt(plan, view, began)));
      record(attempts.removeLast(), ClientTerms.told(result.outcome()));
    } catch (OrdinalException unanswered) {
      if (unanswered.kind() == OrdinalException.Kind.INVALID) {
        throw unanswered;
      }
    }
    // The client promises that only the attempt whose outcome it returns can have taken effect.
    attempts.forEach(attempt -> record(attempt, new Told.Dropped()));
  }

  private Attempt attempt(ClientPlan plan, TransactionView view, long began) {
    List<SeenRow> rows = ClientTerms.rows(view, plan.ranges());
    Reading reading = new Reading(view.order().value(), plan.ranges());
    SeenOperation.Read read =
        new SeenOperation.Read(new Span(number, began, System.nanoTime()), false, reading, rows);
    SeenTransaction planned = context.workload().transaction(plan, number + "." + ++begun, read);
    // A body cannot name alternatives, so it places no gang.
    if (planned == null || planned.gang() != null) {
      return new Attempt(read, null);
    }
    SeenTransaction transaction =
        new SeenTransaction(planned.id(), reading, planned.conditions(), planned.changes());
    ClientTerms.write(transaction, view);
    return new Attempt(read, transaction);
  }

  private void record(Attempt attempt, Told told) {
    SeenOperation.Read read = attempt.read();
    SeenTransaction transaction = attempt.transaction();
    if (transaction == null) {
      // The result of a body without writes must come from a current view.
      boolean current = told instanceof Told.Committed;
      context
          .recorder()
          .did(new SeenOperation.Read(read.span(), current, read.reading(), read.rows()));
      return;
    }
    long ended = System.nanoTime();
    if (told instanceof Told.Unknown) {
      context.workload().doubt(transaction);
      ended = Span.NEVER;
    }
    Span span = new Span(number, read.span().ended(), ended);
    context.recorder().did(read);
    context.recorder().did(new SeenOperation.Commit(span, transaction, read.rows(), told));
  }
}
