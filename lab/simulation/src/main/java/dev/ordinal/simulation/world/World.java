package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Oracle;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.SimulatedFault;
import dev.ordinal.simulation.trace.Trace;
import java.util.ArrayList;
import java.util.List;

/**
 * One run: a group of members in virtual surroundings, all of it decided by a seed. First faults,
 * with every invariant checked after every step; then calm, in which everyone who is healthy has to
 * agree and every client has to be served, within a bounded time. Some runs end with a {@link
 * LastingPhase}.
 */
public final class World {
  private static final String PROGRESS = "progress in calm";
  private static final int CALM_TIMEOUTS_MAX = 60;

  private final Conditions conditions;
  private final WorldContext context;
  private final Machines machines;
  private final Clients clients;
  private final Chance chance;

  /**
   * A run with the clients of {@code application} beside those of the conditions; {@code trace} and
   * {@code coverage} are told what happens.
   */
  public World(
      Conditions conditions,
      Application application,
      Chance chance,
      Trace trace,
      Coverage coverage) {
    this.conditions = conditions;
    this.chance = chance;
    Configuration first = conditions.group().members();
    List<DurableLog> disks = new ArrayList<>();
    int windowMax = conditions.group().settings().window().countMax();
    Oracle oracle = new Oracle(first, windowMax, disks);
    this.context = new WorldContext(conditions, application, oracle, trace, coverage);
    if (hasLeases()) {
      oracle.allowLeases();
    }
    this.clients = new Clients(context);
    this.machines = new Machines(context, chance, clients, disks);
    for (int node = 1; node <= conditions.nodes(); node++) {
      machines.add(node <= first.nodes().size() ? first : Configuration.NONE);
    }
    clients.turnTo(machines);
  }

  /** How many steps all disks have taken: where {@link Conditions.CrashPoint} can be. */
  public int diskSteps() {
    return context.crashSteps().taken();
  }

  /** How many operations clients have completed before calm. */
  public long served() {
    return clients.served();
  }

  public long ticks() {
    return context.now() / Conditions.TICK;
  }

  /** How many slots have been decided. */
  public long decided() {
    return context.oracle().decidedThrough();
  }

  /** Throws {@link Violation} if an invariant does not hold, or calm brings no progress. */
  public void run() {
    machines.forEach(Machine::start);
    loseTheMissing();
    clients.start(chance.split());
    context.application().start(new Gateway(context, clients));
    FaultAtlas atlas = new FaultAtlas(context, machines);
    Nemesis _ = new Nemesis(context, chance.split(), machines, machines.network(), atlas);
    MembershipChanger _ = new MembershipChanger(context, chance.split(), machines, clients, atlas);
    if (conditions.faults().silence() > 0) {
      LeaseProber _ = new LeaseProber(context, machines, clients);
    }
    context.runUntil(conditions.safetyTicks() * Conditions.TICK);
    Conditions.Lasting lasting = conditions.lasting();
    List<Machine> healthy = calmDown(atlas, conditions.faults().coreOnly() && !lasting.lasting());
    if (!lasting.lasting() || lasting.healsFirst()) {
      demandProgress(healthy);
    }
    if (lasting.lasting()) {
      new LastingPhase(context, chance.split(), machines, clients, atlas).run();
    }
  }

  private void loseTheMissing() {
    int missing = conditions.comparison().missing();
    if (missing > 0) {
      long early = conditions.safetyTicks() * Conditions.TICK / 10;
      context.after(early, () -> machines.of(missing).wipe(SimulatedFault.LOST_DISK));
    }
  }

  private boolean hasLeases() {
    return conditions.group().settings().timing().heldMicros() > 0;
  }

  /**
   * Heals the members that must make progress from now on. The others stay dead or partly cut off.
   */
  private List<Machine> calmDown(FaultAtlas atlas, boolean coreOnly) {
    context.calmDown();
    machines.network().healAll();
    machines.scrub();
    List<Machine> present = machines.stream().filter(machine -> !machine.isGone()).toList();
    List<Machine> core = coreOnly ? atlas.drawCore(chance, present) : present;
    for (Machine machine : machines) {
      boolean healthy = core.contains(machine);
      if (healthy || chance.oneIn(2)) {
        machine.calmDown();
      } else {
        machine.crash(SimulatedFault.CRASH_FOR_GOOD);
      }
      if (!healthy) {
        machines.network().isolate(machine.node(), chance.oneIn(2));
      }
    }
    clients.turnTo(core);
    return core;
  }

  private void demandProgress(List<Machine> healthy) {
    long deadline = context.now() + calmTicksMax() * Conditions.TICK;
    long end = context.now();
    while (!isSettled(healthy)) {
      end += Conditions.TICK;
      if (end > deadline) {
        throw new Violation(
            PROGRESS, "none within %d ticks: %s".formatted(calmTicksMax(), describe(healthy)));
      }
      context.runUntil(end);
    }
  }

  private long calmTicksMax() {
    int timeout = conditions.group().settings().timing().electionTicksMax();
    return (long) CALM_TIMEOUTS_MAX * timeout + conditions.wire().lateMax() / Conditions.TICK + 200;
  }

  /**
   * All clients are served; all healthy members have decided and applied the same, and know. Of
   * nodes that are no members nobody demands anything.
   */
  private boolean isSettled(List<Machine> healthy) {
    if (!clients.areContent() || !context.application().isContent()) {
      return false;
    }
    long leaders = 0;
    Configuration last = context.oracle().latest().configuration();
    for (Machine machine : healthy) {
      if (last.member(machine.node()) == null) {
        continue;
      }
      ReplicaView view = machine.view();
      if (view == null) {
        return false;
      }
      if (view.applied() != decided() || view.length() != decided()) {
        return false;
      }
      leaders += view.role() == ReplicaView.Role.LEADER ? 1 : 0;
    }
    return leaders == 1;
  }

  private String describe(List<Machine> healthy) {
    StringBuilder text = new StringBuilder("clients content: " + clients.areContent());
    text.append(", those of the application: ").append(context.application().isContent());
    healthy.forEach(machine -> text.append(machine.describe()));
    return text.toString();
  }
}
