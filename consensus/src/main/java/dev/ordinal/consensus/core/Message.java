package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;

/**
 * What replicas say to each other. {@code docs/internals/protocol.md} has the table: from, to,
 * when, answer. Cluster and history are the transport's business, checked before a message gets
 * here; the configuration is not: whatever was said in another one is taken as news of that, and no
 * more.
 */
public sealed interface Message {
  /** Stands for no configuration: what means the same in every one. */
  long ANY = -1;

  /** The configuration in which this was said, or {@link #ANY}. */
  long configuration();

  /** Said in a ballot, and so in its configuration. */
  sealed interface InBallot extends Message {
    Ballot ballot();

    @Override
    default long configuration() {
      return ballot().configuration();
    }
  }

  /** What the leader of a ballot sends to keep the others' logs like its own. */
  sealed interface FromLeader extends InBallot {
    /** Everything through this slot is decided. */
    long commit();
  }

  /** Phase 2a: the leader of a ballot proposes entries. */
  sealed interface Proposal extends FromLeader, WithEntries {}

  /** What is decided, and questions for it: these mean the same in every configuration. */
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

  /** Would you let me lead in {@code round} of {@code configuration}? Changes nothing there. */
  record Probe(long configuration, long round) implements Message {}

  /**
   * {@code granted}: no live leader is known here. {@code promised} (durable) lets the asker pick a
   * round that can win.
   */
  record ProbeReply(long configuration, long round, boolean granted, Ballot promised)
      implements Message {}

  /**
   * Phase 1a. {@code decided} is how far the candidate knows the log to be decided. {@code
   * predecessor} is the ballot whose leader told it to campaign, if one did: nobody has to wait
   * until that is forgotten.
   */
  record Prepare(Ballot ballot, long decided, Ballot predecessor) implements InBallot {}

  /**
   * Phase 1b: the sender accepts nothing below {@code ballot} any more. It reports what it has
   * accepted: the tail (the undecided entries after {@code decided}) comes from the leader of
   * {@code accepted}.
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

  /** {@code ballot} comes too late: the higher {@code promised} was promised here. */
  record Reject(Ballot ballot, Ballot promised) implements InBallot {}

  /**
   * "Your log from {@code decided + 1} on is this, in my ballot": replaces the receiver's tail in
   * one atomic write, or, within one ballot, extends it and never shrinks it (design rule R3).
   * {@code decidedHash} is the hash of the sender's log through {@code decided}: what the receiver
   * has there may be decided and something else, and the sender deposed.
   */
  record Sync(
      Ballot ballot, long decided, EntryHash decidedHash, List<LoggedEntry> entries, long commit)
      implements Proposal {
    public Sync {
      entries = LoggedEntry.copyOfRun(decided + 1, entries);
    }

    /** The hash of the sender's log through {@code slot}, {@code decided} through the length. */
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
  record Accept(Ballot ballot, LoggedEntry logged, long commit) implements Proposal {
    @Override
    public List<LoggedEntry> entries() {
      return List.of(logged);
    }
  }

  /**
   * Phase 2b, cumulative: everything through {@code verified} is durable here as {@code ballot}'s
   * leader has it.
   */
  record Accepted(Ballot ballot, long verified, long applied) implements InBallot {}

  /** Everything through {@code commit} is decided; sent when no Accept is there to say so. */
  record Commit(Ballot ballot, long commit) implements FromLeader {}

  /**
   * The leader lives; {@code commit} is decided; {@code readSequence} asks to be confirmed for
   * reads. Every member said that it knows everything through {@code heldByAll}.
   */
  record Heartbeat(Ballot ballot, long commit, long readSequence, long sentTick, long heldByAll)
      implements FromLeader {}

  /**
   * Echoes a heartbeat: nothing above {@code ballot} was promised here. {@code verified} is durable
   * in {@code ballot}, -1 if the sender needs a Sync; it needs what comes after {@code decided}.
   * From when the heartbeat came the sender lets nobody else lead for {@code heldMicros}.
   */
  record HeartbeatReply(
      Ballot ballot,
      long readSequence,
      long sentTick,
      long verified,
      long decided,
      long applied,
      long heldMicros)
      implements InBallot {}

  /**
   * Answers a heartbeat where there is no vote to give: disk {@code incarnation} of a learner, or
   * of a guest, has decided and applied so much. Confirms nothing.
   */
  record Report(Ballot ballot, Incarnation incarnation, long decided, long applied)
      implements InBallot {}

  /**
   * I lack what comes after {@code decided}: send decided entries, or, if you lead, a Sync. {@code
   * resumes}: what came before was left, because the state machine lagged or the sender was in the
   * configuration before; send it again at once. {@code votesIn}: the configuration in which the
   * sender votes, 0 if in none; the leader of another one has decided entries for it, and no Sync.
   */
  record Want(long decided, boolean resumes, long votesIn) implements Learning {}

  /**
   * You lack what I have no more: my log begins behind {@code base}, through which everything is
   * decided.
   */
  record Behind(LogPoint base) implements Learning {}

  /** Decided entries, in order; {@code decidedThrough} is how far the sender could go on. */
  record CatchUp(List<LoggedEntry> entries, long decidedThrough) implements Learning, WithEntries {
    public CatchUp {
      entries = LoggedEntry.copyOfRun(entries);
    }
  }

  /**
   * How far is the log decided now? Reads wait for that at the sender, which need not have a vote.
   * Only a leader answers, once a quorum has confirmed that it leads; whoever hears nothing asks
   * again, by another nonce.
   */
  record ReadQuestion(Nonce nonce) implements Learning {}

  /**
   * Whatever was decided when {@code nonce} was asked stands in the slots through {@code slot};
   * whatever was acknowledged then, within the first {@code reached} by the count of the state
   * machine.
   */
  record ReadAnswer(Nonce nonce, long slot, long reached) implements Learning {}

  /**
   * The leader hands over: campaign now, without a Probe, unless the receiver's log is shorter than
   * {@code length}.
   */
  record Transfer(Ballot ballot, long length) implements InBallot {}

  /** {@code ballot}'s leader has stepped down: whoever followed it may elect another at once. */
  record Resigned(Ballot ballot) implements InBallot {}

  /**
   * Everything below configuration {@code successor} is over: ask me for the stop-sign, which is
   * among what is decided through {@code decided}.
   */
  record Closed(long successor, long decided) implements Message {
    @Override
    public long configuration() {
      return successor;
    }
  }
}
