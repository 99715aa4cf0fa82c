package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.simulation.conditions.Chance;
import java.util.List;
import java.util.function.Consumer;

/**
 * One client that holds a lease for all others: keeps it alive now and then, gives it up or forgets
 * it, and gets another one. Not in calm, in which no time passes for the journal.
 */
final class LeaseHolder {
  private static final long NONE = 0;

  /** After this many signs of life a lease is given up, or forgotten. */
  private static final int LEASE_CALLS = 16;

  private final int number;
  private final RunContext context;
  private final Chance chance;
  private final Workload workload;
  private final Route route;
  private final long ttlMillis;
  private long lease;

  private LeaseHolder(int number, RunContext context, Chance chance, Workload workload) {
    this.number = number;
    this.context = context;
    this.chance = chance;
    this.workload = workload;
    this.route = new Route(context, chance);
    this.ttlMillis = chance.pick(300, 1_000, 3_000);
  }

  /** Holds leases until calm. */
  static void start(int number, RunContext context, Chance chance, Workload workload) {
    new LeaseHolder(number, context, chance, workload).rest();
  }

  private void rest() {
    context
        .gateway()
        .after(chance.between(1L, ttlMillis * RunContext.MOMENTS_A_MILLI / 2), this::act);
  }

  private void act() {
    if (context.gateway().isCalm()) {
      return;
    }
    if (lease == NONE) {
      grant();
    } else if (chance.oneIn(LEASE_CALLS)) {
      revoke();
    } else if (chance.oneIn(LEASE_CALLS)) {
      lease = NONE;
      rest();
    } else {
      keepAlive();
    }
  }

  /** Only one copy may be in the log: a late one would make a lease anew that has ended. */
  private void grant() {
    long wanted = chance.between(1L, Long.MAX_VALUE - 1);
    long began = context.nanos();
    ask(
        new Command.GrantLease(wanted, ttlMillis),
        false,
        answer -> {
          if (answer instanceof Answer.Decided(Outcome.LeaseGranted _, _)) {
            lease = wanted;
            agreed(began);
            workload.offer(wanted);
          }
        });
  }

  private void keepAlive() {
    long began = context.nanos();
    ask(
        new Command.KeepAlive(List.of(lease), List.of()),
        true,
        answer -> {
          if (answer instanceof Answer.Decided(Outcome.KeptAlive(var ended, _), _)) {
            if (ended.isEmpty()) {
              agreed(began);
            } else {
              lease = NONE;
            }
          }
        });
  }

  private void agreed(long began) {
    long now = context.nanos();
    Span span = new Span(number, began, now);
    context.said(new LeaseCall(span, lease, ttlMillis * RunContext.NANOS_A_MILLI));
  }

  private void revoke() {
    long now = context.nanos();
    context.said(new LeaseCall(new Span(number, now, Span.NEVER), lease, 0));
    ask(new Command.RevokeLease(lease), true, _ -> lease = NONE);
  }

  private void ask(Command command, boolean repeatable, Consumer<Answer> then) {
    route.ask(
        new Call.Question(() -> command, repeatable),
        answer -> {
          then.accept(answer);
          rest();
        });
  }
}
