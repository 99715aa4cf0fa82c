package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.LastingFault;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the guarantee of progress. A majority is chosen and kept healthy, although it may be slow.
 * All other nodes get faults that stay. Every write must then commit within the promised time, and
 * the leadership must settle, because a store that changes its leader for ever is mostly down.
 *
 * <p>Faults that end cannot show this: once they are over, any timeout is long enough.
 */
final class LastingPhase {
  private static final String COMMITS = "a healthy majority commits in time";
  private static final String SETTLES = "the leadership settles";
  private static final long SECOND = 1_000 * Conditions.MILLISECOND;

  /** The time in which the leadership must settle, as a multiple of the time for one write. */
  private static final int SETTLING_LIMITS = 6;

  private final WorldContext context;
  private final Chance chance;
  private final Machines machines;
  private final Clients clients;
  private final FaultAtlas atlas;
  private final Conditions.Lasting conditions;

  LastingPhase(
      WorldContext context, Chance chance, Machines machines, Clients clients, FaultAtlas atlas) {
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.clients = clients;
    this.atlas = atlas;
    this.conditions = context.conditions().lasting();
  }

  /** All nodes must be running. */
  void run() {
    clients.dismiss();
    machines.network().setDistance(conditions.usualDelay());
    machines.forEach(machine -> machine.writes().slowDownForGood(conditions.usualSync()));
    List<Canary> canaries =
        Stream.generate(() -> new Canary(context, chance.split(), machines, clients))
            .limit(chance.pick(1, 1, 3))
            .toList();
    if (conditions.healsFirst() && (conditions.slowBefore() || conditions.onlyLeaderDies())) {
      demandProgress(canaries, afterAnyFault(1));
    }
    List<Machine> majority = conditions.onlyLeaderDies() ? killLeader() : harmMinority();
    canaries.forEach(canary -> canary.watch(majority));
    demandProgress(canaries, limit(machines.size() - majority.size()));
  }

  private List<Machine> killLeader() {
    List<Machine> others = machines.stream().filter(machine -> !machine.leads()).toList();
    LastingFaults faults = new LastingFaults(context, chance.split(), machines);
    machines.stream().filter(Machine::leads).forEach(one -> faults.inject(one, LastingFault.DEAD));
    return others;
  }

  /** Leaves the leader out of the majority in most runs, because its faults do the most harm. */
  private List<Machine> harmMinority() {
    Machine leader = machines.stream().filter(Machine::leads).findFirst().orElse(null);
    boolean spared = leader != null && !chance.oneIn(4) && atlas.maySpare(leader);
    List<Machine> eligible = machines.stream().filter(one -> !spared || one != leader).toList();
    List<Machine> majority = atlas.drawCore(chance, eligible);
    LastingFaults faults = new LastingFaults(context, chance.split(), machines);
    List.copyOf(machines).stream()
        .filter(one -> !majority.contains(one))
        .forEach(faults::injectAny);
    return majority;
  }

  /** The times of docs/concepts/guarantees.md. */
  private long limit(int faulty) {
    if (conditions.onlyLeaderDies()) {
      return 2 * SECOND + 10 * sync();
    }
    // Until a moment ago, members of the majority had faults too, which counts as one more.
    return afterAnyFault(conditions.healsFirst() ? faulty : faulty + 1);
  }

  private long afterAnyFault(int faulty) {
    return Math.max(1, faulty) * (5 * SECOND + 20 * sync());
  }

  /** A sync, as the guarantee counts it: together with a round trip. */
  private long sync() {
    return conditions.usualSync() + 2 * conditions.usualDelay();
  }

  private void demandProgress(List<Canary> canaries, long limit) {
    long steady = 2 * SECOND + 4 * sync();
    long deadline = context.now() + SETTLING_LIMITS * limit;
    long end = context.now();
    while (canaries.stream().anyMatch(canary -> canary.steadyFor() < steady)) {
      end += Conditions.TICK;
      context.runUntil(end);
      if (canaries.stream().anyMatch(canary -> canary.waited() > limit)) {
        throw new Violation(COMMITS, "no commit in %d ms%s".formatted(millis(limit), describe()));
      }
      if (end > deadline) {
        throw new Violation(
            SETTLES, "no leader has served for %d ms%s".formatted(millis(steady), describe()));
      }
    }
  }

  private static long millis(long moments) {
    return moments / Conditions.MILLISECOND;
  }

  private String describe() {
    return machines.stream().map(Machine::describe).collect(Collectors.joining());
  }
}
