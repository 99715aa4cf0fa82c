package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Conditions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * When leaders are cut off, it reads at every tick from each member that believes to lead. A leader
 * that relies on an expired lease does so only briefly.
 */
final class LeaseProber implements Asker {
  private final WorldContext context;
  private final List<Machine> machines;
  private final Clients clients;

  /** By ticket, what had been seen when the read began. */
  private final Map<Long, Long> seenBefore = new HashMap<>();

  LeaseProber(WorldContext context, List<Machine> machines, Clients clients) {
    this.context = context;
    this.machines = machines;
    this.clients = clients;
    ask();
  }

  private void ask() {
    if (!context.isCalm()) {
      machines.stream().filter(Machine::leads).forEach(this::read);
      context.after(Conditions.TICK, this::ask);
    }
  }

  private void read(Machine machine) {
    long ticket = clients.nextTicket();
    seenBefore.put(ticket, context.oracle().reads().seenThrough());
    long deadline = context.now() + Conditions.TICK;
    clients.read(this, machine, new Reading(ticket, Duration.ZERO, 0, deadline));
  }

  @Override
  public void show(long ticket, int number, long slot) {
    context.oracle().reads().onRead(number, seenBefore.getOrDefault(ticket, 0L), slot);
  }
}
