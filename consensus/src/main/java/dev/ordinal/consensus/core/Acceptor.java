package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;

/**
 * The Paxos acceptor: this replica's promised and accepted ballots, and its log. Every change goes
 * to disk through {@link GroupCommit}. {@link #durable} is the part that is already on disk.
 *
 * <p>Invariants: accepted ≤ promised, and promised never decreases (I4, I5); matched ≤ length;
 * within one accepted ballot, the tail is truncated only where a decided entry differs (I5).
 */
final class Acceptor {
  /** The log has not been compared with any leader's since this replica started. */
  static final long UNMATCHED = -1;

  private final Local local;
  private final LogWindow log;
  private final LogCompaction compaction;

  /** The highest ballot that it has promised. It rejects every lower one. */
  private Ballot promised;

  /** The ballot in which it has accepted its whole tail. */
  private Ballot accepted;

  /** The match index: the log equals that of the leader of {@code accepted} through this slot. */
  private long matched = UNMATCHED;

  /** What the disk has. It lags behind the other fields while writes are in flight. */
  private Durable durable;

  Acceptor(Local local, LogCompaction compaction, RecoveredState recovered) {
    this.local = local;
    this.compaction = compaction;
    this.log = new LogWindow(recovered.decided(), recovered.decidedHash());
    this.promised = recovered.promised();
    this.accepted = recovered.accepted();
    recovered.tail().forEach(this::enter);
    this.durable = durableAfterWrites(recovered.decided());
  }

  Ballot promised() {
    return promised;
  }

  Ballot accepted() {
    return accepted;
  }

  long matched() {
    return matched;
  }

  LogWindow log() {
    return log;
  }

  Durable durable() {
    return durable;
  }

  /** The durable state once all changes so far are written. */
  Durable durableAfterWrites(long decided) {
    return new Durable(promised, accepted, matched, decided);
  }

  /** Records what the completed writes have made durable. */
  void onDurable(Durable reached) {
    durable = reached;
  }

  /**
   * The last slot through which the durable log is known to match that of {@code ballot}'s leader.
   */
  long durablyMatched(Ballot ballot) {
    boolean inBallot = accepted.equals(ballot) && durable.accepted().equals(ballot);
    return inBallot ? Math.min(durable.matched(), matched) : UNMATCHED;
  }

  /**
   * Whether this log is known to match a prefix of the log of {@code ballot}'s leader, and so may
   * accept its entries (rule R4). The match need not be on disk yet: see {@link #durablyMatched}.
   */
  boolean matchesLeader(Ballot ballot) {
    return promised.equals(ballot) && accepted.equals(ballot) && matched != UNMATCHED;
  }

  /** Rule R1: promises to reject every ballot below {@code ballot}. */
  void promise(Ballot ballot) {
    setBallots(ballot, accepted);
  }

  /** The phase 1b reply to {@code ballot}'s candidate, with the entries after {@code decided}. */
  Message.Promise report(Ballot ballot, long decided) {
    return new Message.Promise(ballot, accepted, decided, log.entries(decided + 1, log.length()));
  }

  /**
   * Rules R2 and R3: atomically replaces the log after {@code decided} with {@code entries}, which
   * end at {@code length}, and marks them as accepted in {@code ballot}.
   */
  void replaceTail(Ballot ballot, long decided, long length, List<LoggedEntry> entries) {
    setBallots(ballot, ballot);
    for (LoggedEntry entry : entries) {
      if (entry.slot() > decided && !log.holds(entry)) {
        cutFrom(entry.slot());
        enterNew(entry);
      }
    }
    cutFrom(length + 1);
    matched = log.length();
  }

  /**
   * Rule R3: appends more of the same leader's log, through {@code length}. Never shortens the log.
   */
  void extendTail(long decided, long length, List<LoggedEntry> entries) {
    for (LoggedEntry entry : entries) {
      if (entry.slot() > decided) {
        take(entry);
      }
    }
    matched = Math.max(matched, length);
  }

  /** Rule R4: accepts the leader's entry for slot matched + 1, or one that is matched already. */
  void take(LoggedEntry entry) {
    if (entry.slot() > log.length()) {
      enterNew(entry);
    } else if (!log.holds(entry)) {
      throw new InvariantViolation(
          "I3: one ballot proposes one value for a slot", accepted, entry, log.get(entry.slot()));
    }
    matched = Math.max(matched, entry.slot());
  }

  /** Appends a leader's own entry at the next slot, and computes its hash. */
  LoggedEntry propose(Entry entry) {
    requireOpen();
    long slot = log.length() + 1;
    LoggedEntry logged = LoggedEntry.after(log.hash(log.length()), slot, entry);
    log.append(logged);
    local.groups().add(new LogChange.Append(logged));
    matched = slot;
    return logged;
  }

  /** Whether the log ends in the stop-sign of its configuration. Nothing may be proposed then. */
  boolean isClosing() {
    long length = log.length();
    return length > log.base()
        && length > local.membership().range().since()
        && log.get(length).entry().kind() == Entry.Kind.STOP_SIGN;
  }

  /**
   * Enters the next configuration after the stop-sign at the end of the log is decided. The same
   * write records the decision and accepts the first leader's ballot. So no lower ballot of that
   * configuration can exist, and this log equals that leader's.
   */
  void enterRange(ConfigurationRange next) {
    InvariantViolation.check(
        next.since() == log.length(), "I8: a stop-sign ends the log", next.since(), log.length());
    local.membership().enter(next);
    setBallots(next.firstBallot(), next.firstBallot());
    local.groups().add(new LogChange.SetRange(next));
    matched = next.since();
  }

  /** Whether {@link #learn} would change the log. */
  boolean lacks(long decided, List<LoggedEntry> entries) {
    return entries.stream().anyMatch(entry -> entry.slot() > decided && !log.holds(entry));
  }

  /**
   * Whether this log matches {@code point}, which must be decided and beyond the decided slot here.
   */
  boolean holds(LogPoint point) {
    return point.slot() <= log.length() && log.hash(point.slot()).equals(point.hash());
  }

  /** Compacts the log: drops its prefix, if {@link LogCompaction} allows it. */
  void compact() {
    LogPoint base = compaction.raise();
    if (base != null) {
      local.groups().add(new LogChange.RaiseBase(base));
      local.outbox().observe(new Observation.Compacted(base.slot()));
    }
  }

  /** Rule R6: stores decided entries, and discards a tail that conflicts with them. */
  void learn(long decided, List<LoggedEntry> entries) {
    for (LoggedEntry entry : entries) {
      if (entry.slot() > decided && !log.holds(entry)) {
        cutFrom(entry.slot());
        enterNew(entry);
      }
    }
  }

  /**
   * Sends {@code member} the decided entries after slot {@code after} from the durable log, or
   * tells it that they were compacted.
   */
  void serveDecided(int member, long after) {
    if (after < compaction.base().slot()) {
      local.outbox().send(member, new Message.Behind(compaction.base()));
    } else if (after < durable.decided()) {
      local.outbox().sendDecided(member, after + 1, durable.decided());
    }
  }

  void checkInvariants(long decided) {
    if (accepted.compareTo(promised) > 0) {
      throw new InvariantViolation("I4: accepted ≤ promised", accepted, promised);
    }
    long configuration = local.configuration().number();
    InvariantViolation.check(
        promised.configuration() <= configuration,
        "I8: promised configuration ≤ own",
        promised.configuration(),
        configuration);
    InvariantViolation.check(
        decided <= log.length(), "I4: decided ≤ length", decided, log.length());
    InvariantViolation.check(matched <= log.length(), "matched ≤ length", matched, log.length());
    InvariantViolation.check(log.base() <= decided, "base ≤ decided", log.base(), decided);
  }

  private void requireOpen() {
    if (isClosing()) {
      throw new InvariantViolation("I8: nothing follows an undecided stop-sign", log.length());
    }
  }

  private void setBallots(Ballot newPromised, Ballot newAccepted) {
    if (newPromised.compareTo(promised) < 0) {
      throw new InvariantViolation("I5: promised never decreases", promised, newPromised);
    }
    if (newPromised.equals(promised) && newAccepted.equals(accepted)) {
      return;
    }
    promised = newPromised;
    accepted = newAccepted;
    local.groups().add(new LogChange.SetBallots(promised, accepted));
  }

  private void cutFrom(long slot) {
    if (slot > log.length()) {
      return;
    }
    log.truncateFrom(slot);
    local.groups().add(new LogChange.TruncateFrom(slot));
    local.outbox().observe(new Observation.TailReplaced(slot));
    if (matched >= slot) {
      matched = UNMATCHED;
    }
  }

  private void enterNew(LoggedEntry entry) {
    enter(entry);
    local.groups().add(new LogChange.Append(entry));
  }

  private void enter(LoggedEntry entry) {
    requireOpen();
    if (!entry.follows(log.hash(log.length()))) {
      throw new InvariantViolation("I10: each hash follows from the one before", entry);
    }
    log.append(entry);
  }
}
