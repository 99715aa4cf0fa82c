package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.entry.Payload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the clients of an {@link Application} reach the nodes, and how time passes for them. What
 * they ask a node arrives at once; whoever wants it to take a while asks later.
 */
public final class Gateway {
  private final WorldContext context;
  private final Clients clients;

  Gateway(WorldContext context, Clients clients) {
    this.context = context;
    this.clients = clients;
  }

  /** Moments since the run began. */
  public long now() {
    return context.now();
  }

  /** Lets {@code then} happen in {@code delay} moments. */
  public void after(long delay, Runnable then) {
    context.after(delay, then);
  }

  /** Whether faults are over, and everybody has to be served soon. */
  public boolean isCalm() {
    return context.isCalm();
  }

  /** The nodes that clients can turn to. */
  public List<Integer> nodes() {
    return clients.reachable().stream().map(Machine::node).toList();
  }

  /** The disk of the process that answers at {@code node}; 0: none does at the moment. */
  public int diskAt(int node) {
    Machine machine = clients.machine(node);
    return machine == null || !machine.isAwake() ? 0 : machine.number();
  }

  /** Whether the process at {@code node} believes that it leads. */
  public boolean leads(int node) {
    Machine machine = clients.machine(node);
    return machine != null && machine.leads();
  }

  /** The ballot in which it believes to lead; null if it does not. */
  public @Nullable Ballot leadingBallot(int node) {
    Machine machine = clients.machine(node);
    ReplicaView view = machine != null && machine.leads() ? machine.view() : null;
    return view == null ? null : view.promised();
  }

  /**
   * Hands {@code command} to the process at {@code node}, if there is one; {@code asker} is
   * answered once, or never.
   */
  public void propose(int node, Payload command, Asker asker) {
    long ticket = clients.nextTicket();
    Machine machine = clients.machine(node);
    if (machine != null && machine.isUp()) {
      clients.countBegun();
      clients.propose(asker, machine, new Event.Proposed(ticket, List.of(command)));
    }
  }

  /** A ticket for a proposal that its caller builds. */
  public long nextTicket() {
    return clients.nextTicket();
  }

  /** Hands {@code proposed} to the process at {@code node}, which must be running. */
  public void propose(int node, Event.Proposed proposed, Asker asker) {
    clients.propose(asker, machine(node), proposed);
  }

  /** What the process at {@code node} believes. It must be running. */
  public ReplicaView view(int node) {
    return Objects.requireNonNull(machine(node).view());
  }

  /** Gives {@link Event.Applying} to the process at {@code node}. */
  public void noteApplying(int node) {
    machine(node).post(new Event.Applying());
  }

  private Machine machine(int node) {
    return Objects.requireNonNull(clients.machine(node));
  }

  /** Asks the process at {@code node} for a linearizable read, as {@link #propose} does. */
  public void read(int node, Asker asker) {
    long ticket = clients.nextTicket();
    Machine machine = clients.machine(node);
    if (machine != null && machine.isUp()) {
      clients.countBegun();
      long deadline = now() + context.conditions().load().patience();
      clients.read(asker, machine, new Reading(ticket, Duration.ZERO, 0, deadline));
    }
  }
}
