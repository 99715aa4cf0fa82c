package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All clients, and which of them waits for which ticket. */
final class Clients implements Asker {
  private final WorldContext context;
  private final List<Client> clients = new ArrayList<>();
  private final Map<Long, Asker> waiting = new HashMap<>();
  private List<Machine> reachable = List.of();
  private long tickets;
  private int begun;
  private int served;
  private boolean dismissed;

  Clients(WorldContext context) {
    this.context = context;
  }

  void start(Chance chance) {
    for (int number = 1; number <= context.conditions().load().clients(); number++) {
      clients.add(new Client(this, context, chance.split(), number));
    }
  }

  /** From now on clients turn to {@code machines} only, as they are at each time. */
  void turnTo(List<Machine> machines) {
    reachable = machines;
  }

  /** From now on the clients begin no operation. */
  void dismiss() {
    dismissed = true;
  }

  boolean areDismissed() {
    return dismissed;
  }

  boolean areContent() {
    return clients.stream().allMatch(Client::isContent);
  }

  List<Machine> reachable() {
    return reachable;
  }

  /** Null if {@code node} is none that clients turn to. */
  @Nullable Machine machine(int node) {
    for (Machine machine : reachable) {
      if (machine.node() == node) {
        return machine;
      }
    }
    return null;
  }

  /** How many operations were carried out before calm. */
  int served() {
    return served;
  }

  /** Whether one more operation may begin before calm. */
  boolean mayBegin() {
    return begun < context.conditions().load().operationsMax();
  }

  /** A client begins an operation. */
  void countBegun() {
    begun++;
  }

  /** What a client wanted was done. */
  void countServed() {
    served += context.isCalm() ? 0 : 1;
  }

  long nextTicket() {
    return ++tickets;
  }

  /** {@code changer} will ask {@code machine} for a change, by the ticket that this gives. */
  long start(Asker changer, Machine machine) {
    long ticket = nextTicket();
    if (machine.isUp()) {
      waiting.put(ticket, changer);
      context.oracle().changes().onRequested(ticket);
    }
    return ticket;
  }

  void propose(Asker client, Machine machine, Event.Proposed proposed) {
    waiting.put(proposed.ticket(), client);
    context.oracle().commands().onProposed(proposed.ticket(), proposed.commands());
    machine.post(proposed);
  }

  void read(Asker reader, Machine machine, Reading reading) {
    waiting.put(reading.ticket(), reader);
    machine.read(reading);
  }

  @Override
  public void acknowledge(long ticket, long slot) {
    of(ticket).acknowledge(ticket, slot);
  }

  @Override
  public void show(long ticket, int number, long slot) {
    of(ticket).show(ticket, number, slot);
  }

  @Override
  public void answer(long ticket, RequestAnswer verdict) {
    of(ticket).answer(ticket, verdict);
  }

  private Asker of(long ticket) {
    Asker asker = waiting.remove(ticket);
    if (asker == null) {
      throw new IllegalStateException("nobody waits for ticket " + ticket);
    }
    return asker;
  }
}
