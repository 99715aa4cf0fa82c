package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Nonce;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.Replica;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.LeaseClock;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.invariant.ReplicaStep;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One life of one member's process: the shell around the core, as the driver is in production. It
 * gives the core what happened, some of it at a time, and carries out what the core asks for, one
 * effect after the other, each of which may be its last.
 */
final class ReplicaProcess {
  private final WorldContext context;
  private final Chance chance;
  private final Machine machine;
  private final Replica replica;
  private final @Nullable LeaseClock lease;
  private final Outbox outbox;
  private final ApplyQueue applying;
  private final ReadPath gateway;
  private final ArrayDeque<Event> inbox = new ArrayDeque<>();
  private final ArrayDeque<Reading> readers = new ArrayDeque<>();
  private boolean turnDue;
  private boolean paused;
  private boolean ended;

  /** {@code recovered} is what recovery made of the disk. */
  ReplicaProcess(WorldContext context, Chance chance, Machine machine, RecoveredState recovered) {
    this.context = context;
    this.chance = chance;
    this.machine = machine;
    var group = context.conditions().group();
    this.replica =
        new Replica(
            machine.node(),
            machine.incarnation(),
            machine.disk().boot(),
            group.settings(),
            recovered,
            chance.generator());
    this.lease = LeaseClock.of(machine.clock().clocks(), group.settings().timing());
    this.outbox =
        new Outbox(machine, context.oracle(), machine.machines().network(), recovered.writeGroup());
    this.applying =
        new ApplyQueue(context, chance.split(), machine, machine.machines().callers(), this);
    this.gateway = new ReadPath(context, machine, this, applying);
  }

  ReplicaView view() {
    return replica.view();
  }

  boolean isEnded() {
    return ended;
  }

  boolean isAwake() {
    return !ended && !paused;
  }

  void end() {
    ended = true;
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    if (!inbox.isEmpty() || !readers.isEmpty()) {
      scheduleTurn();
    }
  }

  /** The core will be told of {@code event}, in a while. */
  void post(Event event) {
    if (!ended) {
      inbox.add(event);
      scheduleTurn();
    }
  }

  void read(Reading reading) {
    if (!ended) {
      readers.add(reading);
      scheduleTurn();
    }
  }

  /** {@code group} is durable; the process does not know yet. */
  void durable(long group) {
    outbox.durable(group);
  }

  /** The process learns that {@code group} is durable. */
  void reported(long group) {
    post(new Event.Persisted(group));
  }

  /** Rule R10: after a failed sync the content of the disk is unknown until a restart. */
  void failed() {
    machine.crash(SimulatedFault.SYNC_ERROR);
  }

  /** The disk is about to take a step: whether the process ends before. */
  boolean endsBeforeStep() {
    return machine.endsBeforeStep();
  }

  private void scheduleTurn() {
    if (!turnDue) {
      turnDue = true;
      context.after(
          context.delay(chance, context.conditions().shell().turnMax()),
          () -> {
            turnDue = false;
            turn();
          });
    }
  }

  private void turn() {
    if (!isAwake()) {
      return;
    }
    while (!readers.isEmpty()) {
      gateway.read(readers.remove());
    }
    if (inbox.isEmpty()) {
      return;
    }
    List<Event> events = take();
    if (lease != null) {
      lease.look(events);
    }
    ReplicaView.Role role = replica.view().role();
    for (Event event : events) {
      context.trace().event(context.now(), machine.number(), event);
      if (event instanceof Event.Persisted(long group)) {
        outbox.release(group);
        applying.release(group);
      }
    }
    List<Action> effects = step(events);
    context.coverage().step(role, replica.view().role(), events);
    context.rarePaths().took(events, replica.view());
    context.rarePaths().wanted(machine.number(), role, replica, effects);
    context
        .oracle()
        .onStep(new ReplicaStep(machine.number(), machine.boot(), events, replica.view(), effects));
    perform(effects);
    if (!inbox.isEmpty()) {
      scheduleTurn();
    }
  }

  private List<Event> take() {
    int count = chance.between(1, context.conditions().shell().turnEventsMax());
    List<Event> events = new ArrayList<>();
    while (!inbox.isEmpty() && events.size() < count) {
      events.add(inbox.remove());
    }
    return events;
  }

  private List<Action> step(List<Event> events) {
    try {
      return replica.step(events);
    } catch (RuntimeException e) {
      throw new Violation("the core's own checks hold", e);
    }
  }

  private void perform(List<Action> effects) {
    for (Action effect : effects) {
      if (ended) {
        return;
      }
      if (machine.crashesNow()) {
        machine.crash(SimulatedFault.CRASH_BETWEEN_TWO_EFFECTS);
        return;
      }
      context.coverage().effect(effect);
      context.trace().effect(context.now(), machine.number(), effect);
      perform(effect);
    }
  }

  private void perform(Action effect) {
    switch (effect) {
      case Action.Send send -> outbox.send(send);
      case Action.Persist persist -> machine.writes().write(persist);
      case Action.Apply apply -> applying.add(apply);
      case Action.SendDecided request -> machine.sendDecided(request);
      case Action.FetchSnapshot(int from, long slot) -> machine.snapshots().fetch(from, slot);
      case Action.SendReadAnswer(int to, Nonce nonce, long slot) ->
          outbox.send(
              new Action.Send(
                  to,
                  new Message.ReadAnswer(nonce, slot, machine.twin().reached()),
                  Action.NO_WRITE));
      case Action.Answer(long ticket, RequestAnswer verdict) -> answer(ticket, verdict);
      case Action.Observe _ -> {}
    }
  }

  private void answer(long ticket, RequestAnswer verdict) {
    if (verdict instanceof RequestAnswer.ReadableAt readable) {
      gateway.confirmed(ticket, readable);
    } else {
      machine.machines().callers().answer(ticket, verdict);
    }
  }
}
