package dev.ordinal.chaos.isolation;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.server.backlog.ApplyTime;
import dev.ordinal.server.backlog.Backlog;
import dev.ordinal.server.backlog.Dropped;
import dev.ordinal.server.backlog.Request;
import dev.ordinal.server.backlog.Work;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.world.Asker;
import dev.ordinal.simulation.world.Gateway;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Runs the {@link Backlog} in front of consensus, as the server's {@code Admission} does. */
final class Leader implements Backlog.Output, Asker {
  private final int node;
  private final Time time;
  private final Gateway gateway;
  private final Ledger ledger;
  private final RandomGenerator filler;
  private final Backlog backlog;
  private boolean isSweepPlanned;
  private long swept;

  Leader(int node, Time time, Ledger ledger, RandomGenerator filler) {
    this.node = node;
    this.time = time;
    this.gateway = time.gateway();
    this.ledger = ledger;
    this.filler = filler;
    this.backlog = new Backlog(Settings.DEFAULT.queue(), this, time.now());
  }

  int node() {
    return node;
  }

  Time time() {
    return time;
  }

  void offer(Proposal proposal) {
    long ticket = gateway.nextTicket();
    ledger.offered(ticket, proposal);
    Work work = proposal.shape().work();
    Event.Proposed proposed = new Event.Proposed(ticket, commands(ticket, work));
    backlog.offer(new Request(proposed, work, proposal.waiter()), time.now());
    planSweep();
  }

  /** Each command begins with its ticket. The rest is random, so that it does not compress. */
  private List<Payload> commands(long ticket, Work work) {
    long length = work.bytes() / work.commands() / Hardware.BYTE_SCALE;
    byte[] bytes = new byte[(int) Math.max(Integer.BYTES, length)];
    filler.nextBytes(bytes);
    ByteBuffer.wrap(bytes).putInt(Math.toIntExact(ticket));
    return Collections.nCopies(work.commands(), Payload.wrap(bytes));
  }

  static long ticketOf(Payload command) {
    return ByteBuffer.wrap(command.bytes()).getInt();
  }

  void decided(List<Long> tickets) {
    backlog.decided(tickets, time.now());
  }

  void applied(List<Long> tickets, long nanos) {
    backlog.applied(tickets, new ApplyTime(nanos, nanos), time.now());
    if (time.now() - swept >= Backlog.SWEEP.toNanos()) {
      sweep();
    }
  }

  private void planSweep() {
    if (!isSweepPlanned && backlog.waitingCommands() > 0) {
      isSweepPlanned = true;
      time.after(
          Backlog.SWEEP.toNanos(),
          () -> {
            isSweepPlanned = false;
            sweep();
            planSweep();
          });
    }
  }

  private void sweep() {
    swept = time.now();
    ReplicaView view = gateway.view(node);
    List<Long> followers = view.peers().stream().map(ReplicaView.Peer::applied).toList();
    int quorum = view.configuration().quorums().deciding();
    backlog.sweep(new Backlog.Progress(view.applied(), followers, quorum), swept);
  }

  @Override
  public void propose(List<Event.Proposed> together) {
    for (Event.Proposed each : together) {
      ledger.proposed(each.ticket());
      gateway.propose(node, each, this);
    }
  }

  @Override
  public void refuse(Event.Proposed proposal, Dropped why) {
    ledger.refused(proposal.ticket());
  }

  @Override
  public void acknowledge(long ticket, long slot) {
    ledger.applied(ticket);
  }

  @Override
  public void answer(long ticket, RequestAnswer verdict) {
    if (!(verdict instanceof RequestAnswer.Overloaded)) {
      throw new Violation(Checks.NO_ELECTION, "consensus has answered " + verdict);
    }
    ledger.refused(ticket);
    backlog.failed(ticket, time.now());
  }
}
