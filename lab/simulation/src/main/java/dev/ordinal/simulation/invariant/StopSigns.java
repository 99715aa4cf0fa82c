package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.Map;
import java.util.TreeMap;

/**
 * I8: nothing is proposed behind a stop-sign in its configuration, by whichever ballot; so no two
 * configurations decide the same slot.
 */
final class StopSigns implements Invariant {
  private static final String NAME = "I8 nothing follows a stop-sign";

  private final Decisions decisions;
  private final Configurations configurations;

  /** The stop-sign that a ballot has proposed, by slot. */
  private final Map<Ballot, Long> proposed = new TreeMap<>();

  StopSigns(Decisions decisions, Configurations configurations) {
    this.decisions = decisions;
    this.configurations = configurations;
  }

  @Override
  public void onDecided(long slot) {
    long by = decisions.ballot(slot).configuration();
    long number = configurations.deciding(slot).number();
    if (by != number) {
      throw new Violation(
          NAME,
          "slot %d of configuration %d is decided in %s"
              .formatted(slot, number, decisions.ballot(slot)));
    }
  }

  @Override
  public void onLeave(int member, Message message) {
    if (message instanceof Message.Proposal proposal) {
      proposal.entries().forEach(logged -> propose(proposal.ballot(), logged));
    }
  }

  private void propose(Ballot ballot, LoggedEntry logged) {
    long closed = proposed.getOrDefault(ballot, Long.MAX_VALUE);
    if (logged.slot() > Math.min(closed, closedFor(ballot))) {
      throw new Violation(
          NAME,
          "%s proposes %s, closed at %d and %d"
              .formatted(ballot, logged, closed, closedFor(ballot)));
    }
    if (logged.entry().kind() == Entry.Kind.STOP_SIGN && isOwn(ballot, logged)) {
      proposed.put(ballot, logged.slot());
    }
  }

  /**
   * The slot of the stop-sign that is decided in {@code ballot}'s configuration, if that ballot has
   * to know. The leader of a lower one than decided it may be deposed and propose what it likes.
   */
  private long closedFor(Ballot ballot) {
    ConfigurationRange next = configurations.numbered(ballot.configuration() + 1);
    if (next == null || ballot.compareTo(decisions.ballot(next.since())) < 0) {
      return Long.MAX_VALUE;
    }
    return next.since();
  }

  /** A Sync may repeat what is decided, the stop-sign that began this configuration included. */
  private boolean isOwn(Ballot ballot, LoggedEntry logged) {
    ConfigurationRange range = configurations.numbered(ballot.configuration());
    return range != null && logged.slot() > range.since();
  }
}
