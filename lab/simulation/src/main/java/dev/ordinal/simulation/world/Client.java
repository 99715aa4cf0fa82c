package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One client. It writes to the member that it believes to lead, and reads there or anywhere else.
 * It does one operation at a time and sometimes gives up on one. It does not know the outcome of an
 * operation that it gave up on.
 */
final class Client implements Asker {
  private static final int COMMAND_BYTES_USUAL = 40;
  private static final int COMMAND_BYTES_TOO_MANY = 100;

  private static final long CALM_THINK = 2 * Conditions.TICK;
  private static final long CALM_PATIENCE_MIN = 50 * Conditions.TICK;

  /**
   * What is under way.
   *
   * @param commands none: a read
   * @param sight what it has to see, if it reads
   */
  private record Operation(long ticket, List<Payload> commands, Sight sight) {}

  /** Everything through a slot, and what was acknowledged before a moment, but for this much. */
  private record Sight(long slot, long since, long missingMax) {}

  private final Clients clients;
  private final WorldContext context;
  private final Chance chance;
  private final int number;
  private int commands;
  private int target;
  private @Nullable Operation waiting;

  /** To be proposed again; nothing, if all is known. */
  private List<Payload> undetermined = List.of();

  private boolean wroteInCalm;
  private boolean readInCalm;

  Client(Clients clients, WorldContext context, Chance chance, int number) {
    this.clients = clients;
    this.context = context;
    this.chance = chance;
    this.number = number;
    thinkThenAct();
  }

  /** Whether it has written and read in calm, and waits for nothing. */
  boolean isContent() {
    return wroteInCalm && readInCalm && waiting == null && undetermined.isEmpty();
  }

  private void thinkThenAct() {
    long thinkMax = context.conditions().load().thinkMax();
    long think = chance.between(1L, context.isCalm() ? Math.min(thinkMax, CALM_THINK) : thinkMax);
    context.after(think, this::act);
  }

  private void act() {
    if (clients.areDismissed() || (context.isCalm() && isContent())) {
      return;
    }
    if (!context.isCalm() && !clients.mayBegin()) {
      thinkThenAct();
      return;
    }
    boolean read =
        undetermined.isEmpty()
            && (context.isCalm()
                ? wroteInCalm
                : chance.happens(context.conditions().load().reads()));
    Machine machine = read && chance.oneIn(2) ? anybody() : leader();
    if (!machine.isUp()) {
      target = 0;
      thinkThenAct();
      return;
    }
    clients.countBegun();
    waiting = read ? read(machine) : propose(machine);
    Operation started = waiting;
    context.after(patience(), () -> giveUp(started));
  }

  private Operation propose(Machine machine) {
    List<Payload> proposed = undetermined.isEmpty() ? newCommands() : undetermined;
    long ticket = clients.nextTicket();
    clients.propose(this, machine, new Event.Proposed(ticket, proposed));
    return new Operation(ticket, proposed, new Sight(0, 0, 0));
  }

  private Operation read(Machine machine) {
    long ticket = clients.nextTicket();
    long deadline = context.now() + patience() / 2;
    boolean bounded = !context.isCalm() && chance.happens(context.conditions().load().bounded());
    int millisMax = bounded ? chance.pick(50, 200, 1_000) : 0;
    Duration ageMax = Duration.ofMillis(chance.between(0, millisMax));
    Reading reading = new Reading(ticket, ageMax, bounded ? chance.pick(0, 0, 1, 5) : 0, deadline);
    clients.read(this, machine, reading);
    long since = context.now() - machine.clock().moments(ageMax);
    long seen = bounded ? 0 : context.oracle().reads().seenThrough();
    return new Operation(ticket, List.of(), new Sight(seen, since, reading.missingMax()));
  }

  /** Whoever is there: who refuses the connection costs no time. */
  private Machine anybody() {
    List<Machine> there = clients.reachable().stream().filter(Machine::isUp).toList();
    return chance.pick(there.isEmpty() ? clients.reachable() : there);
  }

  /** Whom this client believes to lead; anybody if it has no idea, and now and then. */
  private Machine leader() {
    Machine machine = clients.machine(target);
    if (machine == null || !machine.isUp() || chance.oneIn(20)) {
      machine = chance.pick(clients.reachable());
      target = machine.node();
    }
    return machine;
  }

  private long patience() {
    long patience = context.conditions().load().patience();
    return context.isCalm() ? Math.max(patience, CALM_PATIENCE_MIN) : patience;
  }

  /** One command, or as many small ones as may travel together. */
  private List<Payload> newCommands() {
    int count = chance.oneIn(4) ? chance.between(2, COMMAND_BYTES_USUAL / Long.BYTES) : 1;
    int lengthMax = COMMAND_BYTES_USUAL / count;
    return Stream.generate(() -> newCommand(lengthMax)).limit(count).toList();
  }

  private Payload newCommand(int lengthMax) {
    commands++;
    int length = chance.oneIn(60) ? COMMAND_BYTES_TOO_MANY : chance.between(Long.BYTES, lengthMax);
    byte[] bytes = new byte[length];
    ByteBuffer.wrap(bytes).putInt(number).putInt(commands);
    return Payload.wrap(bytes);
  }

  private void giveUp(Operation operation) {
    if (operation.equals(waiting)) {
      target = 0;
      forgetOrRepeat(operation);
    }
  }

  private void forgetOrRepeat(Operation operation) {
    boolean repeats = context.isCalm() || chance.happens(context.conditions().load().repeats());
    finish(repeats ? operation.commands() : List.of());
  }

  private void finish(List<Payload> left) {
    waiting = null;
    undetermined = left;
    thinkThenAct();
  }

  @Override
  public void acknowledge(long ticket, long slot) {
    clients.countServed();
    if (waiting != null && waiting.ticket() == ticket) {
      context.oracle().reads().onAcknowledged(slot);
      context.oracle().boundedReads().onAcknowledged(context.now(), slot);
      wroteInCalm = context.isCalm();
      finish(List.of());
    }
  }

  @Override
  public void show(long ticket, int number, long slot) {
    clients.countServed();
    if (waiting != null && waiting.ticket() == ticket) {
      Sight sight = waiting.sight();
      context.oracle().reads().onRead(number, sight.slot(), slot);
      context.oracle().boundedReads().onRead(number, slot, sight.since(), sight.missingMax());
      readInCalm = context.isCalm();
      finish(List.of());
    }
  }

  @Override
  public void answer(long ticket, RequestAnswer verdict) {
    Operation operation = waiting;
    if (operation == null || operation.ticket() != ticket) {
      return;
    }
    switch (verdict) {
      case RequestAnswer.NotLeader(int leader) -> {
        target = leader;
        finish(undetermined);
      }
      case RequestAnswer.Overloaded _, RequestAnswer.Unconfirmed _ -> finish(undetermined);
      case RequestAnswer.TooLarge _ -> finish(List.of());
      case RequestAnswer.Undetermined _ -> forgetOrRepeat(operation);
      case RequestAnswer.OnMembership _ -> throw new IllegalStateException("asked for no change");
      case RequestAnswer.ReadableAt _ ->
          throw new IllegalStateException("a read is shown, not answered");
    }
  }
}
