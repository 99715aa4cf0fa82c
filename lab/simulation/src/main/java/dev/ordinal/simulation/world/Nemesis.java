package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.ArrayList;
import java.util.List;

/** Makes things go wrong, as often as the conditions say, until it is told to stop. */
final class Nemesis {
  /** One crash in this many damages a state. */
  private static final int DAMAGES = 8;

  private final WorldContext context;
  private final Chance chance;
  private final List<Machine> machines;
  private final Network network;
  private final FaultAtlas atlas;

  /** A fault has plans with the links: others leave them alone. */
  private boolean linksTaken;

  Nemesis(
      WorldContext context,
      Chance chance,
      List<Machine> machines,
      Network network,
      FaultAtlas atlas) {
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.network = network;
    this.atlas = atlas;
    Conditions.Faults faults = context.conditions().faults();
    context.repeat(chance, faults.crash(), this::crash);
    context.repeat(chance, faults.powerCut(), this::cutPower);
    context.repeat(chance, faults.pause(), this::pause);
    context.repeat(chance, faults.suspension(), this::suspend);
    context.repeat(chance, faults.clockSet(), this::setClock);
    context.repeat(chance, faults.cutLinks(), this::cutLinks);
    context.repeat(chance, faults.silence(), this::silence);
    context.repeat(chance, faults.bridge(), this::bridge);
    context.repeat(chance, faults.slowDisk(), this::slowDisk);
    context.repeat(chance, faults.syncError(), () -> chance.pick(machines).writes().failNext());
    context.repeat(chance, faults.rot(), this::rot);
    context.repeat(chance, faults.snapshot(), this::fetchSnapshot);
    watchForDead();
  }

  /** How long one fault lasts. */
  private long lasting() {
    return chance.between(1L, context.conditions().faults().lastingMax()) * Conditions.TICK;
  }

  /** A supervisor restarts whatever has ended, sooner or later. */
  private void watchForDead() {
    context.unlessCalm(
        lasting(),
        () -> {
          machines.stream().filter(machine -> !machine.isUp()).forEach(Machine::start);
          watchForDead();
        });
  }

  /** Anybody, but leaders more often: there is more to go wrong with them. */
  private Machine victim() {
    List<Machine> leaders = machines.stream().filter(Machine::leads).toList();
    return leaders.isEmpty() || chance.oneIn(2) ? chance.pick(machines) : chance.pick(leaders);
  }

  private void crash() {
    Machine machine = victim();
    if (chance.oneIn(DAMAGES) && atlas.maySpareState(machine)) {
      machine.loseState();
    } else {
      machine.crash(SimulatedFault.CRASH);
    }
    if (chance.oneIn(2)) {
      machine.start();
    }
  }

  /** Nobody needs it, as when it was asked for long ago; it may come to a log of any length. */
  private void fetchSnapshot() {
    fetchSnapshot(chance.pick(machines), chance.pick(machines));
  }

  private void fetchSnapshot(Machine machine, Machine from) {
    context.fault(machine.number(), SimulatedFault.NEEDLESS_SNAPSHOT);
    machine.snapshots().fetch(from.node(), 1);
  }

  private void rot() {
    Machine machine = victim();
    if (atlas.maySpare(machine)) {
      context.fault(machine.number(), SimulatedFault.ROTTEN_ENTRY);
      machine.disk().rot(chance);
    }
  }

  private void cutPower() {
    machines.forEach(machine -> machine.crash(SimulatedFault.POWER_CUT));
    if (chance.oneIn(2)) {
      machines.forEach(Machine::start);
    }
  }

  private void pause() {
    Machine machine = victim();
    machine.pause();
    context.unlessCalm(lasting(), machine::resume);
  }

  private void suspend() {
    Machine machine = victim();
    machine.suspend();
    context.unlessCalm(lasting(), machine::wakeUp);
  }

  private void setClock() {
    Machine machine = victim();
    context.fault(machine.number(), SimulatedFault.CLOCK_SET);
    machine.clock().set(chance.between(-timeout(), timeout()));
  }

  private void slowDisk() {
    Machine machine = victim();
    context.fault(machine.number(), SimulatedFault.SLOW_DISK);
    long patience = chance.oneIn(2) ? timeout() : 0;
    machine.writes().slowDown(context.now() + patience + lasting());
  }

  /** As long as a leader waits for its disk, and a follower for its leader. */
  private long timeout() {
    return context.conditions().group().settings().timing().electionTicksMax() * Conditions.TICK;
  }

  private void cutLinks() {
    if (linksTaken) {
      return;
    }
    network.healAll();
    switch (chance.between(1, 5)) {
      case 1 -> isolate(victim().node(), true, true);
      case 2 -> isolate(victim().node(), chance.oneIn(2), false);
      case 3 -> split();
      case 4 -> slowLinks(victim().node());
      default -> cutAtRandom();
    }
    context.unlessCalm(
        lasting(),
        () -> {
          if (!linksTaken) {
            network.healAll();
          }
        });
  }

  private void isolate(int member, boolean outgoing, boolean both) {
    context.fault(member, both ? SimulatedFault.ISOLATION : SimulatedFault.ONE_WAY_ISOLATION);
    network.isolate(member, outgoing);
    if (both) {
      network.isolate(member, !outgoing);
    }
    if (chance.oneIn(2)) {
      network.breakConnections(member);
    }
  }

  /** Messages to {@code member} arrive late, and soon none of its own messages arrive at all. */
  private void slowLinks(int member) {
    context.fault(member, SimulatedFault.SLOW_LINKS);
    network.slowDown(member, chance.between(timeout() / 2, timeout()));
    context.unlessCalm(
        chance.between(0L, 2 * Conditions.TICK), () -> network.isolate(member, true));
  }

  private void split() {
    context.fault(0, SimulatedFault.PARTITION);
    List<Integer> side = new ArrayList<>();
    for (Machine machine : machines) {
      if (chance.oneIn(2)) {
        side.add(machine.node());
      }
    }
    for (Machine from : machines) {
      for (Machine to : machines) {
        boolean apart = side.contains(from.node()) != side.contains(to.node());
        network.setCut(from.node(), to.node(), apart);
      }
    }
  }

  private void cutAtRandom() {
    context.fault(0, SimulatedFault.PARTIAL_PARTITION);
    for (Machine from : machines) {
      for (Machine to : machines) {
        network.setCut(from.node(), to.node(), chance.oneIn(3));
      }
    }
  }

  /**
   * Others elect somebody else while the leader, which is awake, may believe that it still leads.
   */
  private void silence() {
    List<Machine> leaders = machines.stream().filter(Machine::leads).toList();
    if (linksTaken || leaders.isEmpty()) {
      return;
    }
    int leader = chance.pick(leaders).node();
    context.fault(leader, SimulatedFault.SILENCED_LEADER);
    linksTaken = true;
    network.healAll();
    network.isolate(leader, true);
    network.isolate(leader, false);
    if (chance.oneIn(2)) {
      network.breakConnections(leader);
    }
    context.unlessCalm(
        2 * timeout(),
        () -> {
          linksTaken = false;
          network.healAll();
        });
  }

  /**
   * A leader proposes to a single follower, then sleeps while the others elect another and decide
   * something else. The follower learns that from them, but nothing that would make it promise;
   * then the old leader wakes up and hears nobody but this follower, or gets its snapshot.
   */
  private void bridge() {
    List<Machine> leaders = machines.stream().filter(Machine::leads).toList();
    if (linksTaken || leaders.isEmpty() || machines.size() < 2) {
      return;
    }
    Machine leader = chance.pick(leaders);
    Machine follower = chance.pick(machines.stream().filter(one -> one != leader).toList());
    long phase = timeout() / 2;
    context.fault(leader.number(), SimulatedFault.BRIDGE);
    linksTaken = true;
    connectOnly(leader, follower);
    context.unlessCalm(phase, leader::pause);
    context.unlessCalm(3 * phase, () -> connectRest(leader, follower));
    long wake = chance.between(4 * phase, 9 * phase);
    context.unlessCalm(
        wake,
        () -> {
          connectOnly(leader, follower);
          if (chance.oneIn(2)) {
            follower.crash(SimulatedFault.CRASH);
            follower.start();
          }
          leader.resume();
          if (chance.oneIn(2)) {
            fetchSnapshot(leader, follower);
          }
        });
    context.unlessCalm(
        wake + 2 * phase,
        () -> {
          linksTaken = false;
          network.healAll();
        });
  }

  /** The two hear each other; nobody else hears them, nor do they hear anybody else. */
  private void connectOnly(Machine one, Machine other) {
    network.healAll();
    for (Machine from : machines) {
      for (Machine to : machines) {
        boolean apart = (from == one || from == other) != (to == one || to == other);
        network.setCut(from.node(), to.node(), apart);
      }
    }
  }

  /** All but {@code without} hear each other; {@code aside} takes no part in elections. */
  private void connectRest(Machine without, Machine aside) {
    network.healAll();
    network.isolate(without.node(), true);
    network.isolate(without.node(), false);
    for (Machine from : machines) {
      network.setPromiseless(from.node(), aside.node(), true);
      network.setPromiseless(aside.node(), from.node(), true);
    }
  }
}
