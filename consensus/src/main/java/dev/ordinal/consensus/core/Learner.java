package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The Paxos learner, which every replica has. It tracks the decided slot, passes decided entries
 * and their tickets to the state machine in slot order, and asks peers for missing entries.
 *
 * <p>Invariants: applied ≤ decided (I11); applied entries are durable here (I22); decided never
 * decreases.
 */
final class Learner {
  /** The callers that wait for an undecided entry proposed by this replica. */
  private record Awaited(long slot, List<Long> tickets) {}

  private static final int NOBODY = 0;

  private final Local local;
  private final Acceptor acceptor;
  private final LogWindow log;
  private final LogCompaction compaction;
  private final ArrayDeque<Awaited> awaited = new ArrayDeque<>();

  /** Every slot through this one is known to be decided, and is in the log. */
  private long decided;

  /** The last slot that the state machine has reported as applied. */
  private long applied;

  /** Before this tick, the state machine counts as working on the next slot. */
  private long applyingUntil;

  /** The highest decided slot that any peer has announced. */
  private long heard;

  /** The peer that got the last Want. */
  private int askedMember = NOBODY;

  /** The decided slot in that Want. Only the same request must wait for {@link #retry}. */
  private long askedAfter = -1;

  private final Retry retry;

  /** The peer to ask once the state machine has caught up. */
  private int deferredMember = NOBODY;

  /** A peer's log base that this log does not reach; 0 if none is known. */
  private long lackedBase;

  Learner(Local local, Acceptor acceptor, LogCompaction compaction, long decided) {
    this.local = local;
    this.compaction = compaction;
    this.acceptor = acceptor;
    this.log = acceptor.log();
    this.retry = new Retry(local);
    this.decided = decided;
    this.applied = decided;
    this.heard = decided;
  }

  long decided() {
    return decided;
  }

  long applied() {
    return applied;
  }

  /** The highest decided slot that any peer has announced. */
  long heard() {
    return heard;
  }

  /** How many decided entries this replica knows of and lacks. */
  long lag() {
    return Math.max(0, heard - decided);
  }

  /** Backpressure: whether the state machine lags too far to accept more entries. */
  boolean isBacklogged() {
    return unappliedBytes() >= local.settings().unappliedBytesMax();
  }

  private long unappliedBytes() {
    return log.bytesBetween(applied, decided);
  }

  void hear(long othersDecided) {
    heard = Math.max(heard, othersDecided);
  }

  /**
   * Requests a snapshot, because {@code from} is compacted through {@code base} and this log lacks
   * that.
   */
  void lack(int from, LogPoint base) {
    lackedBase = Math.max(lackedBase, base.slot());
    local.outbox().observe(new Observation.OutOfLog(from, base.slot()));
    local.outbox().fetchSnapshot(from, base.slot());
  }

  /**
   * Whether this replica is known to need a snapshot. It then does not campaign. Others can lead,
   * because the quorum that decided the missing entries intersects every electing quorum.
   */
  boolean isOutOfLog() {
    return log.length() < lackedBase;
  }

  /** {@code tickets} wait for {@code slot}, which this replica proposed. */
  void await(long slot, List<Long> tickets) {
    awaited.addLast(new Awaited(slot, tickets));
  }

  /**
   * Rules R5 and R6: marks the log through {@code through} as decided. Only the last of these
   * entries can be a stop-sign, because later slots belong to the next configuration.
   */
  void decideThrough(long through) {
    InvariantViolation.check(through <= log.length(), "decided ≤ length", through, log.length());
    hear(through);
    while (decided < through) {
      decided++;
      boolean own = !awaited.isEmpty() && awaited.getFirst().slot() == decided;
      List<Long> tickets = own ? awaited.removeFirst().tickets() : List.of();
      LoggedEntry logged = log.get(decided);
      compaction.onDecided(logged);
      if (logged.entry().kind() == Entry.Kind.STOP_SIGN) {
        enterNext(logged, tickets);
      } else {
        local.outbox().apply(logged, tickets, local.groups().holding(decided));
      }
    }
  }

  /** Writes the next configuration before the stop-sign is applied, so a restart finds both. */
  private void enterNext(LoggedEntry logged, List<Long> tickets) {
    Configuration next = ConfigurationCodec.decode(logged.entry().payload().bytes());
    acceptor.enterRange(new ConfigurationRange(logged.slot(), next));
    local.outbox().apply(logged, List.of(), local.groups().current());
    tickets.forEach(ticket -> local.outbox().answer(ticket, new RequestAnswer.Reconfigured(next)));
  }

  /** Leadership has ended: tells the callers of undecided entries that the outcome is unknown. */
  void abandonCallers() {
    RequestAnswer undetermined = new RequestAnswer.Undetermined();
    for (Awaited entry : awaited) {
      entry.tickets().forEach(ticket -> local.outbox().answer(ticket, undetermined));
    }
    awaited.clear();
  }

  void onApplied(long slot) {
    InvariantViolation.check(slot <= decided, "I11: applied ≤ decided", slot, decided);
    long group = local.groups().holding(slot);
    InvariantViolation.check(
        group == Action.NO_WRITE, "I22: what is applied is durable here", slot, group);
    applyingUntil = slot > applied ? 0 : applyingUntil;
    applied = Math.max(applied, slot);
    if (deferredMember != NOBODY && unappliedBytes() <= local.settings().unappliedBytesMax() / 2) {
      wantAtOnce(deferredMember);
      deferredMember = NOBODY;
    }
  }

  void onApplying() {
    applyingUntil = local.ticks().now() + local.timing().electionTicksMax();
  }

  /** Whether the state machine has lately reported work on the slot that it is applying. */
  boolean isApplying() {
    return applied < decided && local.ticks().now() < applyingUntil;
  }

  /** The log through {@code slot} is not needed here any more. */
  void onCompactable(long slot) {
    compaction.onCompactable(Math.min(slot, applied));
  }

  void onHeldByAll(long slot) {
    compaction.onHeldByAll(slot);
  }

  long heldByAll() {
    return compaction.heldByAll();
  }

  /**
   * Asks {@code member} for the entries after {@link #decided}, once all pending writes are
   * durable. So one page is in flight at a time, and the disk sets the pace. An identical request
   * is repeated only after the retry interval. Under backpressure, the request waits until the
   * apply backlog has fallen to half its limit.
   */
  void want(int member) {
    boolean asked = member == askedMember && decided == askedAfter;
    if (isBacklogged()) {
      deferredMember = member;
    } else if (!asked || retry.isDue()) {
      // A request went unanswered only if there was something to send.
      if (asked && lag() > 0) {
        retry.repeat();
      } else {
        retry.begin();
      }
      ask(member, false);
    }
  }

  /** As {@link #want}, but bypasses the retry interval here and at {@code member}. */
  void wantAtOnce(int member) {
    if (isBacklogged()) {
      deferredMember = member;
    } else {
      retry.begin();
      ask(member, true);
    }
  }

  private void ask(int member, boolean resumes) {
    askedMember = member;
    askedAfter = decided;
    Message want = new Message.Want(decided, resumes, local.membership().votesIn());
    local.outbox().sendAfter(local.groups().current(), member, want);
  }
}
