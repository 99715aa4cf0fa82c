package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;

/**
 * The messages between replicas; {@code docs/internals/protocol.md} explains them. The transport
 * checks the cluster and history IDs, but not the configuration. A message from another
 * configuration only reveals that one side has missed a stop-sign.
 */
public sealed interface Message {
  /** The configuration of a message that is valid in all of them. */
  long ANY = -1;

  /** The sender's configuration, or {@link #ANY}. */
  long configuration();

  /** A message that belongs to a ballot, and so to that ballot's configuration. */
  sealed interface InBallot extends Message {
    Ballot ballot();

    @Override
    default long configuration() {
      return ballot().configuration();
    }
  }

  /** A replication message from the leader of a ballot. */
  sealed interface FromLeader extends InBallot {
    /** The leader's decided slot, or commit index: everything through it is decided. */
    long leaderDecided();
  }

  /** Phase 2a: the leader of a ballot proposes entries. */
  sealed interface Proposal extends FromLeader, WithEntries {}

  /** Requests and answers about decided entries. They are valid in every configuration. */
  sealed interface Learning extends Message {
    @Override
    default long configuration() {
      return ANY;
    }
  }

  /** Carries entries of the log, so it can be large. */
  sealed interface WithEntries extends Message {
    List<LoggedEntry> entries();
  }

  /** A pre-vote request for {@code round} of {@code configuration}. It changes no ballot. */
  record Probe(long configuration, long round) implements Message {}

  /**
   * The pre-vote is {@code granted} if the sender knows no live leader. Its durable {@code
   * promised} ballot lets the candidate pick a round that can win.
   */
  record ProbeReply(long configuration, long round, boolean granted, Ballot promised)
      implements Message {}

  /**
   * Phase 1a. {@code decided} is the candidate's decided slot. In a leadership transfer, {@code
   * predecessor} is the old leader's ballot, and receivers need not wait for its lease to expire.
   */
  record Prepare(Ballot ballot, long decided, Ballot predecessor) implements InBallot {}

  /**
   * Phase 1b: the sender will accept nothing below {@code ballot}. It reports its tail, the
   * undecided entries after {@code decided}, and the ballot in which it {@code accepted} them.
   */
  record Promise(Ballot ballot, Ballot accepted, long decided, List<LoggedEntry> tail)
      implements InBallot, WithEntries {
    public Promise {
      tail = LoggedEntry.copyOfRun(decided + 1, tail);
    }

    @Override
    public List<LoggedEntry> entries() {
      return tail;
    }

    /** The last slot of the sender's log. */
    public long length() {
      return decided + tail.size();
    }
  }

  /** Rejects {@code ballot}, because the sender has promised the higher ballot {@code promised}. */
  record Reject(Ballot ballot, Ballot promised) implements InBallot {}

  /**
   * The leader's log after slot {@code decided}. It atomically replaces a tail of another ballot.
   * It extends a tail of the same ballot and never shortens it (rule R3). {@code decidedHash} is
   * the hash of the sender's log through {@code decided}: a receiver that has decided something
   * else knows that the sender is deposed.
   */
  record Sync(
      Ballot ballot,
      long decided,
      EntryHash decidedHash,
      List<LoggedEntry> entries,
      long leaderDecided)
      implements Proposal {
    public Sync {
      entries = LoggedEntry.copyOfRun(decided + 1, entries);
    }

    /**
     * The hash of the sender's log through {@code slot}, which is between {@code decided} and the
     * length.
     */
    EntryHash hashThrough(long slot) {
      return slot == decided
          ? decidedHash
          : entries.get(Math.toIntExact(slot - decided - 1)).hash();
    }

    /** The last slot of the sender's log. */
    public long length() {
      return decided + entries.size();
    }
  }

  /** Phase 2a for one slot, only to a replica that was sent a Sync in this ballot. */
  record Accept(Ballot ballot, LoggedEntry logged, long leaderDecided) implements Proposal {
    @Override
    public List<LoggedEntry> entries() {
      return List.of(logged);
    }
  }

  /**
   * Phase 2b, cumulative: the sender's durable log matches that of {@code ballot}'s leader through
   * {@code matched}.
   */
  record Accepted(Ballot ballot, long matched, long applied) implements InBallot {}

  /** Announces the commit index when there is no Accept to carry it. */
  record Commit(Ballot ballot, long leaderDecided) implements FromLeader {}

  /**
   * The leader's heartbeat, with its commit index. Echoing {@code readSequence} confirms the
   * leadership for reads. Every member has decided the slots through {@code heldByAll}.
   */
  record Heartbeat(
      Ballot ballot, long leaderDecided, long readSequence, long sentTick, long heldByAll)
      implements FromLeader {}

  /**
   * Echoes a heartbeat, which confirms that the sender has promised nothing above {@code ballot}.
   * {@code matched} is its durable match index in {@code ballot}, or -1 if it needs a Sync. {@code
   * decided} is its decided slot. It will elect no other leader for {@code heldMicros} after
   * receiving the heartbeat.
   *
   * @param received as {@code matched}, but including entries that it is still writing
   * @param reluctant it has recently failed as a leader or candidate, so its priority does not
   *     count
   */
  record HeartbeatReply(
      Ballot ballot,
      long readSequence,
      long sentTick,
      long matched,
      long decided,
      long applied,
      long heldMicros,
      long received,
      boolean reluctant)
      implements InBallot {}

  /**
   * A learner's or guest's reply to a heartbeat: its disk, and its decided and applied slots. It
   * does not count towards any quorum.
   */
  record Report(Ballot ballot, Incarnation incarnation, long decided, long applied)
      implements InBallot {}

  /**
   * Requests the entries after {@code decided}. Any peer answers with decided entries; a leader may
   * answer with a Sync.
   *
   * @param resumes the sender dropped earlier messages, under backpressure or while in the previous
   *     configuration, so they should be resent at once
   * @param votesIn the configuration in which the sender votes, or 0. The leader of another
   *     configuration sends decided entries, not a Sync
   */
  record Want(long decided, boolean resumes, long votesIn) implements Learning {}

  /**
   * The requested entries are compacted: the sender's log starts after {@code base}, and everything
   * through {@code base} is decided.
   */
  record Behind(LogPoint base) implements Learning {}

  /** A page of decided entries, in order. The sender has more, through {@code decidedThrough}. */
  record CatchUp(List<LoggedEntry> entries, long decidedThrough) implements Learning, WithEntries {
    public CatchUp {
      entries = LoggedEntry.copyOfRun(entries);
    }
  }

  /**
   * A ReadIndex request, from a voter or non-voter with waiting reads. Only a leader answers, after
   * a quorum has confirmed its leadership. Without an answer the sender retries with a new nonce.
   */
  record ReadQuestion(Nonce nonce) implements Learning {}

  /**
   * The read index for {@code nonce}. Everything decided before that request is at or below {@code
   * slot}. Everything acknowledged before it is at or below {@code reached}, the position of the
   * leader's state machine.
   */
  record ReadAnswer(Nonce nonce, long slot, long reached) implements Learning {}

  /**
   * Leadership transfer, like Raft's TimeoutNow: the receiver campaigns without a pre-vote, unless
   * its log is shorter than {@code length}.
   */
  record Transfer(Ballot ballot, long length) implements InBallot {}

  /** {@code ballot}'s leader has stepped down. Its followers may start an election at once. */
  record Resigned(Ballot ballot) implements InBallot {}

  /**
   * All configurations before {@code successor} have ended. The sender can supply the stop-sign,
   * which is at or below slot {@code decided}.
   */
  record Closed(long successor, long decided) implements Message {
    @Override
    public long configuration() {
      return successor;
    }
  }
}
