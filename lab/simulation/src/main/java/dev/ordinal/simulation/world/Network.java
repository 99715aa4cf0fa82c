package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.Arrays;

/** Carries messages between members: late, twice, out of order, or not at all. */
final class Network {
  /** An entry of this size does not pass a narrow link. */
  static final int LARGE_BYTES = 256;

  private static final int LATE_COPIES = 3;

  private final WorldContext context;
  private final Chance chance;
  private final Conditions.Wire conditions;
  private final Machines machines;
  private final int members;
  private final boolean[][] cut;
  private final boolean[][] promiseless;
  private final boolean[][] narrow;
  private final long[] slowdown;
  private final long[][] lastArrival;

  /** What every message takes longer, whatever else is healed. */
  private long distance;

  Network(WorldContext context, Chance chance, Machines machines) {
    this.context = context;
    this.chance = chance;
    this.conditions = context.conditions().wire();
    this.machines = machines;
    this.members = context.conditions().nodes();
    this.cut = new boolean[members + 1][members + 1];
    this.promiseless = new boolean[members + 1][members + 1];
    this.narrow = new boolean[members + 1][members + 1];
    this.slowdown = new long[members + 1];
    this.lastArrival = new long[members + 1][members + 1];
  }

  /** Whether messages from {@code from} to {@code to} get lost from now on. */
  void setCut(int from, int to, boolean isCut) {
    cut[from][to] = isCut;
  }

  /** Whether everything that could end in a promise gets lost from now on: nobody is elected. */
  void setPromiseless(int from, int to, boolean isPromiseless) {
    promiseless[from][to] = isPromiseless;
  }

  /**
   * From now on, messages from {@code from} to {@code to} get lost if an entry in them is large.
   */
  void setNarrow(int from, int to) {
    narrow[from][to] = true;
  }

  /** From now on, every message takes {@code delay} longer. */
  void setDistance(long delay) {
    distance = delay;
  }

  /** Whether the two hear each other. */
  boolean connects(int one, int other) {
    return !cut[one][other] && !cut[other][one];
  }

  void healAll() {
    for (int member = 1; member <= members; member++) {
      Arrays.fill(cut[member], false);
      Arrays.fill(promiseless[member], false);
    }
    Arrays.fill(slowdown, 0);
  }

  /** Everything {@code member} is told takes {@code delay} longer from now on. */
  void slowDown(int member, long delay) {
    slowdown[member] = delay;
  }

  /** Everything {@code member} says, or everything it is told, gets lost from now on. */
  void isolate(int member, boolean outgoing) {
    for (int other = 1; other <= members; other++) {
      if (outgoing) {
        cut[member][other] = true;
      } else {
        cut[other][member] = true;
      }
    }
  }

  void send(int from, int to, Message message) {
    boolean lost = cut[from][to] || (promiseless[from][to] && asksForPromise(message));
    boolean tooLarge = narrow[from][to] && isLarge(message);
    if (lost || tooLarge || strikes(SimulatedFault.LOST_MESSAGE, conditions.loss())) {
      return;
    }
    machines.witnesses().onMessage(machines.of(from));
    deliver(from, to, message);
    if (isRare(message) && conditions.late() > 0 && !context.isCalm()) {
      for (int copy = 1; copy <= LATE_COPIES; copy++) {
        long delay = chance.between(0L, conditions.lateMax());
        context.after(delay, () -> machines.of(to).post(new Event.Received(from, message)));
      }
    }
    if (strikes(SimulatedFault.REPEATED_MESSAGE, conditions.duplication())) {
      deliver(from, to, message);
    }
  }

  private boolean strikes(SimulatedFault fault, int perMillion) {
    boolean struck = context.strikes(chance, perMillion);
    if (struck) {
      context.coverage().fault(fault);
    }
    return struck;
  }

  private static boolean isLarge(Message message) {
    return message instanceof Message.WithEntries carrier
        && carrier.entries().stream()
            .anyMatch(logged -> logged.entry().payload().length() >= LARGE_BYTES);
  }

  /** Repeats rare messages late. Otherwise they would never be late in a sweep. */
  private static boolean isRare(Message message) {
    return message instanceof Message.Transfer;
  }

  private static boolean asksForPromise(Message message) {
    return message instanceof Message.Probe
        || message instanceof Message.Prepare
        || message instanceof Message.Sync;
  }

  private void deliver(int from, int to, Message message) {
    long delay = context.delay(chance, conditions.delayMax()) + distance + slowdown[to];
    if (strikes(SimulatedFault.LATE_MESSAGE, conditions.late())) {
      delay = chance.between(0L, conditions.lateMax());
    }
    if (conditions.inOrder()) {
      delay = Math.max(delay, lastArrival[from][to] - context.now());
      lastArrival[from][to] = context.now() + delay;
    }
    context.after(delay, () -> machines.of(to).post(new Event.Received(from, message)));
  }

  /** The process of {@code started} and those it reaches learn of each other. */
  void makeConnections(int started) {
    for (int member = 1; member <= members; member++) {
      if (member != started && connects(member, started)) {
        int other = member;
        long delay = context.delay(chance, conditions.delayMax());
        context.after(
            delay,
            () -> {
              machines.of(started).post(new Event.PeerMet(other));
              machines.of(other).post(new Event.PeerMet(started));
            });
      }
    }
  }

  /** The process of {@code ended} is gone, or looks as if it were; others may notice. */
  void breakConnections(int ended) {
    for (int member = 1; member <= members; member++) {
      if (member != ended && strikes(SimulatedFault.BROKEN_CONNECTION, conditions.lostHint())) {
        int told = member;
        context.after(
            context.delay(chance, conditions.delayMax()),
            () -> machines.of(told).post(new Event.PeerLost(ended)));
      }
    }
  }
}
