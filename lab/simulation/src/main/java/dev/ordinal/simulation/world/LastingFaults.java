package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.LastingFault;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.List;

/** Gives nodes faults that never end. */
final class LastingFaults {
  private static final long SECOND = 1_000 * Conditions.MILLISECOND;
  private static final long FOR_EVER = 1_000_000 * SECOND;

  private final WorldContext context;
  private final Chance chance;
  private final Machines machines;
  private final Network network;

  LastingFaults(WorldContext context, Chance chance, Machines machines) {
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.network = machines.network();
  }

  /** Gives {@code machine} one fault, or now and then two. */
  void injectAny(Machine machine) {
    for (int left = chance.pick(1, 1, 1, 2); left > 0; left--) {
      inject(machines.of(machine.node()), chance.pick(List.of(LastingFault.values())));
    }
  }

  void inject(Machine machine, LastingFault fault) {
    context.fault(machine.number(), fault);
    int node = machine.node();
    switch (fault) {
      case DEAD -> kill(machine);
      case FROZEN -> machine.pause();
      case CRASH_LOOP -> restartAgainAndAgain(machine);
      case HUNG_DISK -> machine.writes().slowDownForGood(FOR_EVER);
      case CRAWLING_DISK -> crawl(machine);
      case HUNG_STATE -> machine.hangState();
      case REVERTED_DISK -> revert(machine);
      case RECEIVES_NOTHING -> network.isolate(node, false);
      case SENDS_NOTHING -> network.isolate(node, true);
      case BROKEN_LINK -> breakLink(node, chance.pick(machines).node());
      case SOME_BROKEN_LINKS -> machines.forEach(other -> breakAtRandom(node, other.node()));
      case LATE_MESSAGES -> network.slowDown(node, chance.between(SECOND / 10, 3 * SECOND));
      case RECEIVES_ONLY_SMALL_MESSAGES ->
          machines.forEach(other -> network.setNarrow(other.node(), node));
      case SENDS_ONLY_SMALL_MESSAGES ->
          machines.forEach(other -> network.setNarrow(node, other.node()));
    }
  }

  /** Others see its connections break, unless its machine has lost power. */
  private void kill(Machine machine) {
    machine.crash(SimulatedFault.CRASH_FOR_GOOD);
    if (chance.oneIn(2)) {
      machines.forEach(other -> other.post(new Event.PeerLost(machine.node())));
    }
  }

  private void restartAgainAndAgain(Machine machine) {
    kill(machine);
    context.after(chance.between(0L, SECOND), machine::start);
    context.after(chance.between(2 * SECOND, 10 * SECOND), () -> restartAgainAndAgain(machine));
  }

  private void crawl(Machine machine) {
    long usual = context.conditions().lasting().usualSync();
    machine.writes().slowDownForGood(usual + chance.pick(1, 3, 7, 10, 30, 100) * SECOND / 10);
  }

  /** Once it is refused, the node discards its log, and returns as a guest. */
  private void revert(Machine machine) {
    if (machines.witnesses().refuseSnapshotOf(machine)) {
      machines.renew(machine.node());
    }
  }

  private void breakLink(int one, int other) {
    network.setCut(one, other, true);
    network.setCut(other, one, true);
  }

  private void breakAtRandom(int one, int other) {
    network.setCut(one, other, chance.oneIn(2));
    network.setCut(other, one, chance.oneIn(2));
  }
}
