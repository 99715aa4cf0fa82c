package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client that measures progress. It offers one write to every node that claims to lead, until one
 * of them acknowledges it and a node that the client watches has applied it. Then it begins the
 * next. Some writes are too large for a narrow link.
 */
final class Canary implements Asker {
  private static final long POLL = 2 * Conditions.TICK;
  private static final long NOT_ACKNOWLEDGED = Long.MAX_VALUE;

  private final WorldContext context;
  private final Chance chance;
  private final Machines machines;
  private final Clients clients;

  /** The leaderships that the current write was offered to and not refused by, by ticket. */
  private final Map<Long, Ballot> offers = new HashMap<>();

  private List<Machine> watched;
  private long began;
  private boolean large = true;
  private long slot = NOT_ACKNOWLEDGED;

  /** The leadership that acknowledged the last write, and when it acknowledged its first. */
  private Ballot served = Ballot.NONE;

  private long servedSince;
  private long servedLast;

  Canary(WorldContext context, Chance chance, Machines machines, Clients clients) {
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.clients = clients;
    this.watched = machines;
    this.began = context.now();
    poll();
  }

  /** Starts the measurement again, with a large write that one of {@code nodes} must apply. */
  void watch(List<Machine> nodes) {
    watched = nodes;
    served = Ballot.NONE;
    servedSince = servedLast;
    begin(true);
  }

  /** How long the current write has been waiting. */
  long waited() {
    return Math.max(0, context.now() - began);
  }

  /** The time between the first and the last write that the latest leader acknowledged. */
  long steadyFor() {
    return servedLast - servedSince;
  }

  private void poll() {
    if (watched.stream().anyMatch(machine -> machine.twin().applied().slot() >= slot)) {
      begin(chance.oneIn(2));
      began += chance.pick(0, 10, 30, 50) * Conditions.TICK;
    }
    if (slot == NOT_ACKNOWLEDGED && context.now() >= began) {
      machines.forEach(this::offer);
    }
    context.after(POLL, this::poll);
  }

  private void begin(boolean isLarge) {
    offers.clear();
    began = context.now();
    large = isLarge;
    slot = NOT_ACKNOWLEDGED;
  }

  private void offer(Machine machine) {
    ReplicaView view = machine.view();
    boolean leads = view != null && view.role() == ReplicaView.Role.LEADER;
    if (view != null && leads && !offers.containsValue(view.promised())) {
      long ticket = clients.nextTicket();
      offers.put(ticket, view.promised());
      // Negative, so that it differs from the command of every other client.
      ByteBuffer command = ByteBuffer.allocate(large ? Network.LARGE_BYTES : Long.BYTES);
      Payload payload = Payload.wrap(command.putLong(-ticket).array());
      clients.propose(this, machine, new Event.Proposed(ticket, List.of(payload)));
    }
  }

  @Override
  public void acknowledge(long ticket, long acknowledged) {
    Ballot ballot = offers.get(ticket);
    if (ballot != null) {
      slot = Math.min(slot, acknowledged);
      servedLast = context.now();
      servedSince = ballot.equals(served) ? servedSince : servedLast;
      served = ballot;
    }
  }

  @Override
  public void answer(long ticket, RequestAnswer verdict) {
    offers.remove(ticket);
  }
}
