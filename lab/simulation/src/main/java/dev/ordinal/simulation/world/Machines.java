package dev.ordinal.simulation.world;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The machine of every node, which may lose its disk and get an empty one: that is another machine
 * in its place. As a list, those of nodes 1, 2, … as they are now.
 */
final class Machines extends AbstractList<Machine> {
  private final WorldContext context;
  private final Chance chance;
  private final Asker callers;
  private final Network network;
  private final List<DurableLog> disks;
  private final Witnesses witnesses = new Witnesses();
  private final List<Machine> now = new ArrayList<>();

  /** {@code disks} is the oracle's account of all disks that there ever were. */
  Machines(WorldContext context, Chance chance, Asker callers, List<DurableLog> disks) {
    this.context = context;
    this.callers = callers;
    this.network = new Network(context, chance.split(), this);
    this.chance = chance.split();
    this.disks = disks;
  }

  @Override
  public Machine get(int index) {
    return now.get(index);
  }

  @Override
  public int size() {
    return now.size();
  }

  Network network() {
    return network;
  }

  Witnesses witnesses() {
    return witnesses;
  }

  /** Who is answered by all processes. */
  Asker callers() {
    return callers;
  }

  Machine of(int node) {
    return now.get(node - 1);
  }

  /** One more node, on a disk that was formatted for {@code first}. */
  void add(Configuration first) {
    now.add(build(now.size() + 1, first));
  }

  /** The disk of {@code node} is lost; an empty one takes its place. */
  void wipe(int node) {
    replace(node, SimulatedFault.LOST_DISK);
  }

  /** The disk of {@code node} is damaged: it starts over with an empty one. */
  void renew(int node) {
    replace(node, SimulatedFault.DAMAGED_LOG);
    of(node).start();
  }

  /** Somebody reads all disks: whatever is damaged is found now. */
  void scrub() {
    for (Machine machine : List.copyOf(now)) {
      if (!machine.isGone() && machine.disk().isRotten()) {
        renew(machine.node());
      }
    }
  }

  private void replace(int node, SimulatedFault why) {
    of(node).wipe(why);
    now.set(node - 1, build(node, Configuration.NONE));
  }

  private Machine build(int node, Configuration first) {
    DurableLog facts = new DurableLog(first);
    disks.add(facts);
    VirtualDisk disk = new VirtualDisk(disks.size(), first, facts, context.oracle());
    return new Machine(node, context, chance.split(), this, disk);
  }
}
