package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Catches up from any peer: handles pages of decided entries, and notices that a peer has compacted
 * its log. One request is in flight at a time, and each answer triggers the next until nothing is
 * missing.
 */
final class Catchup {
  private static final int NOBODY = Role.NOBODY;

  private final Acceptor acceptor;
  private final Learner learner;
  private final Election election;
  private final Roles roles;

  Catchup(Acceptor acceptor, Learner learner, Election election, Roles roles) {
    this.acceptor = acceptor;
    this.learner = learner;
    this.election = election;
    this.roles = roles;
  }

  /**
   * A page may span a stop-sign; later entries belong to the next configuration. A replica that
   * learns of the stop-sign this way has missed the new leader's first messages. It asks for them
   * at once, because the leader may need its vote.
   */
  void onEntries(int from, Message.CatchUp catchUp) {
    long through = catchUp.decidedThrough();
    learner.hear(through);
    List<LoggedEntry> entries = new ArrayList<>();
    boolean changed = false;
    for (LoggedEntry logged : catchUp.entries()) {
      entries.add(logged);
      if (logged.entry().kind() == Entry.Kind.STOP_SIGN) {
        onDecided(from, entries, through);
        changed |= !roles.isCurrent();
        roles.endRoleIfReconfigured();
        entries.clear();
      }
    }
    onDecided(from, entries, through);
    if (changed && entries.isEmpty()) {
      learner.wantAtOnce(from);
    }
  }

  private void onDecided(int from, List<LoggedEntry> entries, long decidedThrough) {
    boolean empty = entries.isEmpty() || entries.getLast().slot() <= learner.decided();
    if (empty || entries.getFirst().slot() > learner.decided() + 1) {
      return;
    }
    if (learner.isBacklogged()) {
      learner.want(from);
      return;
    }
    if (acceptor.lacks(learner.decided(), entries)) {
      roles.abandonOwnTail();
      acceptor.learn(learner.decided(), entries);
    }
    learner.decideThrough(entries.getLast().slot());
    if (roles.isCurrent()) {
      requestNextPage(from, decidedThrough);
    }
  }

  /**
   * Node {@code from} has compacted its log through {@code base}. If the hash matches here, the
   * logs are equal and everything through {@code base} is decided. Otherwise this replica needs a
   * snapshot. If {@code base} is a stop-sign, catching up continues in the next configuration.
   */
  void onBehind(int from, LogPoint base) {
    learner.hear(base.slot());
    if (base.slot() <= learner.decided()) {
      return;
    }
    if (!acceptor.holds(base)) {
      roles.abandonOwnTail();
      if (roles.now() instanceof Role.Campaigning) {
        roles.follow(NOBODY);
        election.resetTimeout();
      }
      learner.lack(from, base);
    } else if (learner.isBacklogged()) {
      learner.want(from);
    } else {
      learner.decideThrough(base.slot());
      if (roles.isCurrent()) {
        requestNextPage(from, base.slot());
      } else {
        roles.endRoleIfReconfigured();
        learner.wantAtOnce(from);
      }
    }
  }

  /** Requests the next page. {@code from} has decided everything through {@code decidedThrough}. */
  private void requestNextPage(int from, long decidedThrough) {
    if (roles.now() instanceof Role.Campaigning(Candidacy candidacy)) {
      candidacy.advance();
      election.renewPatience();
    } else if (decidedThrough > learner.decided()) {
      learner.want(from);
    } else if (roles.now() instanceof Role.Following(int leader) && leader != NOBODY) {
      learner.want(leader);
    }
  }
}
