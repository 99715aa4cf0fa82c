package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;

/** A message may claim only what the disk already says. */
public record DiskClaims(Decisions decisions, Proposals proposals) implements Invariant {
  private static final String NAME = "a message claims only what is durable";

  /** For whoever does not follow what is proposed and decided. */
  public static Invariant alone() {
    return new DiskClaims(new Decisions(), new Proposals());
  }

  @Override
  public void onClaim(int member, Message message, DiskFacts disk) {
    boolean holds =
        switch (message) {
          case Message.Promise promise ->
              promises(disk, promise.ballot()) && reports(disk, promise);
          case Message.Reject reject -> promises(disk, reject.promised());
          case Message.ProbeReply reply -> promises(disk, reply.promised());
          case Message.Proposal proposal -> accepts(disk, proposal.ballot());
          case Message.Accepted accepted -> holds(disk, accepted.ballot(), accepted.matched());
          case Message.HeartbeatReply reply -> holds(disk, reply.ballot(), reply.matched());
          case Message.Closed closed -> disk.range().configuration().number() >= closed.successor();
          case Message.FromLeader _,
              Message.Transfer _,
              Message.Resigned _,
              Message.Report _,
              Message.Probe _,
              Message.Prepare _,
              Message.Learning _ ->
              true;
        };
    if (!holds) {
      throw new Violation(
          NAME,
          "member %d says %s; its disk: promised %s, accepted %s, length %d"
              .formatted(member, message, disk.promised(), disk.accepted(), disk.length()));
    }
  }

  private static boolean promises(DiskFacts disk, Ballot ballot) {
    return disk.promised().compareTo(ballot) >= 0;
  }

  private static boolean accepts(DiskFacts disk, Ballot ballot) {
    return disk.accepted().compareTo(ballot) >= 0;
  }

  /**
   * A decided entry may have replaced part of the tail meanwhile (rule R6): what comes after the
   * first difference was durable, lost, and harms nobody.
   */
  private static boolean reports(DiskFacts disk, Message.Promise promise) {
    if (!accepts(disk, promise.accepted())) {
      return false;
    }
    if (!disk.accepted().equals(promise.accepted())) {
      return true;
    }
    for (LoggedEntry logged : promise.tail()) {
      if (!disk.holds(logged.slot(), logged.hash())) {
        return logged.slot() <= disk.decided();
      }
    }
    return true;
  }

  /**
   * Whether the disk has the log of {@code ballot}'s leader through {@code matched}, or had it
   * until decided entries took its place in the same write (rule R6). Such a stale acknowledgement
   * is harmless. A higher ballot decided other entries, so this leader can no longer get a majority
   * for its own.
   */
  private boolean holds(DiskFacts disk, Ballot ballot, long matched) {
    if (matched < 0 || disk.accepted().compareTo(ballot) > 0) {
      return true;
    }
    if (!disk.accepted().equals(ballot) || disk.length() < matched) {
      return false;
    }
    EntryHash expected = proposals.hashThrough(ballot, matched);
    if (expected == null && matched <= decisions.through()) {
      expected = decisions.hashThrough(matched);
    }
    return expected == null || matched <= disk.decided() || disk.holds(matched, expected);
  }
}
