package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayDeque;
import java.util.List;

/** The entries that one process has yet to apply, and the reads that wait for them. */
final class ApplyQueue {
  private record Read(long ticket, RequestAnswer.ReadableAt readable, long missingMax) {}

  private final WorldContext context;
  private final Chance chance;
  private final Machine machine;
  private final Asker callers;
  private final ReplicaProcess process;
  private final ArrayDeque<Action.Apply> held = new ArrayDeque<>();
  private final ArrayDeque<Action.Apply> waiting = new ArrayDeque<>();
  private final ArrayDeque<Read> reads = new ArrayDeque<>();
  private long reported = Action.NO_WRITE;
  private boolean scheduled;

  ApplyQueue(
      WorldContext context, Chance chance, Machine machine, Asker callers, ReplicaProcess process) {
    this.context = context;
    this.chance = chance;
    this.machine = machine;
    this.callers = callers;
    this.process = process;
  }

  void add(Action.Apply apply) {
    machine.twin().decided(apply.logged(), apply.tickets());
    held.add(apply);
    release(reported);
  }

  /** The process knows that {@code group} is durable: entries that waited for it may be applied. */
  void release(long group) {
    reported = Math.max(reported, group); // reports can overtake each other
    while (!held.isEmpty() && held.element().after() <= group) {
      waiting.add(held.remove());
      schedule();
    }
  }

  /** Whether the state lacks at most {@code missingMax} of what a read must see. */
  boolean shows(RequestAnswer.ReadableAt readable, long missingMax) {
    StateTwin twin = machine.twin();
    return readable.isSeenBy(twin.applied().slot(), twin.reached(), missingMax);
  }

  /** Shows {@code ticket} the state as soon as it {@link #shows} what it must. */
  void read(long ticket, RequestAnswer.ReadableAt readable, long missingMax) {
    reads.add(new Read(ticket, readable, missingMax));
    showReads();
  }

  private void schedule() {
    if (!scheduled) {
      scheduled = true;
      long work = machine.twin().begin(waiting.element().logged());
      long delay = context.delay(chance, context.conditions().shell().applyMax());
      context.after(delay + work, () -> run(work > 0));
    }
  }

  /** A slot that has taken time is applied alone. */
  private void run(boolean tookTime) {
    if (machine.isStateHung()) {
      return;
    }
    scheduled = false;
    if (!process.isAwake()) {
      if (!process.isEnded()) {
        schedule();
      }
      return;
    }
    int count = tookTime ? 1 : chance.between(1, waiting.size());
    for (int i = 0; i < count; i++) {
      if (machine.endsBeforeStep()) {
        return;
      }
      apply(waiting.remove());
    }
    process.post(new Event.Applied(machine.twin().applied().slot()));
    showReads();
    if (!waiting.isEmpty()) {
      schedule();
    }
  }

  private void apply(Action.Apply apply) {
    LoggedEntry logged = apply.logged();
    List<Long> tickets = apply.tickets();
    machine.twin().apply(logged, tickets);
    for (long ticket : tickets) {
      callers.acknowledge(ticket, logged.slot());
    }
  }

  private void showReads() {
    while (!reads.isEmpty() && shows(reads.element().readable(), reads.element().missingMax())) {
      long applied = machine.twin().applied().slot();
      callers.show(reads.remove().ticket(), machine.number(), applied);
    }
  }
}
