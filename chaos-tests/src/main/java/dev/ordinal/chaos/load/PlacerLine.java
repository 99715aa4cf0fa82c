package dev.ordinal.chaos.load;

import static dev.ordinal.placer.Placer.TAKEOVER_MILLIS;

import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.PlacerHistory;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.PlacerWork;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Keeps equal calls of different streams waiting for the gate, and lets one through at a time. So
 * each failover meets a line whose order is known.
 *
 * <p>It records a turn only if the placer has promised it, however slow the machine is. The first
 * call must have waited at the leader less than {@code TAKEOVER_MILLIS} before the answer, so that
 * no later leader can have given the gate away. And if another call is placed, the first must be
 * listed as waiting since before the gate was freed, so that its stream cannot have been broken.
 */
final class PlacerLine {
  private static final long REST_MILLIS_MAX = 150;

  private record Waiter(
      SeenRequest request, PlacerCaller caller, CompletableFuture<PlacementResult> future) {}

  private final OrdinalClient client;
  private final List<PlacerCaller> callers;
  private final LoadContext context;
  private final Chance chance;

  /** In the order of arrival. */
  private final List<Waiter> line = new ArrayList<>();

  private int begun;

  PlacerLine(OrdinalClient client, List<PlacerCaller> callers, LoadContext context, Chance chance) {
    this.client = client;
    this.callers = callers;
    this.context = context;
    this.chance = chance;
  }

  void run() throws InterruptedException {
    while (context.rest(chance, line.size() < PlacerWork.LINE_LENGTH ? 5 : REST_MILLIS_MAX)) {
      recordEnded();
      if (line.size() < PlacerWork.LINE_LENGTH) {
        join(callers.get(begun % callers.size()));
      } else {
        admit(line.getFirst());
      }
    }
    line.forEach(waiter -> waiter.future.cancel(false));
    recordEnded();
  }

  private void recordEnded() {
    for (Waiter waiter : List.copyOf(line)) {
      if (waiter.future.isDone()) {
        line.remove(waiter);
        context
            .recorder()
            .called(new PlacerCall(waiter.request, PlacerCaller.await(waiter.future)));
      }
    }
  }

  /** A leader that has been replaced could give it an earlier turn than the others have. */
  private void join(PlacerCaller caller) {
    if (caller.isServed()) {
      SeenRequest request = PlacerWork.inLine("line." + ++begun);
      Waiter waiter = new Waiter(request, caller, caller.place(request));
      line.add(waiter);
      if (!caller.isServed()) {
        waiter.future.cancel(false);
      }
    }
  }

  private void admit(Waiter first) throws InterruptedException {
    long began = System.nanoTime();
    if (!first.caller.isServed()) {
      return;
    }
    long freeing = System.nanoTime();
    if (!(PlacerLoad.commit(client, PlacerWork.freeGate()) instanceof Told.Committed freed)) {
      return;
    }
    CompletableFuture<Object> any =
        CompletableFuture.anyOf(
            line.stream().map(Waiter::future).toArray(CompletableFuture[]::new));
    while (!any.isDone() && millisSince(began) < TAKEOVER_MILLIS) {
      if (!context.rest(chance, 10)) {
        return;
      }
    }
    if (any.state() == Future.State.SUCCESS
        && millisSince(began) < TAKEOVER_MILLIS
        && any.resultNow() instanceof PlacementResult result
        && result.order().value() > freed.order()
        && (first.future.state() == Future.State.SUCCESS
            ? first.future.resultNow().equals(result)
            : waitsSince(first, freeing))) {
      context
          .recorder()
          .promised(new PlacerHistory.Due(first.request.name(), result.order().value()));
    }
  }

  private boolean waitsSince(Waiter waiter, long nanos) {
    try {
      Key task = Key.of(waiter.request.tasks().getFirst());
      return client.admin().waitingCalls(task, 1).calls().stream()
          .anyMatch(
              call -> call.key().equals(task) && call.waited().toMillis() > millisSince(nanos));
    } catch (OrdinalException _) {
      return false;
    }
  }

  /** Rounded up. */
  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos) + 1;
  }
}
