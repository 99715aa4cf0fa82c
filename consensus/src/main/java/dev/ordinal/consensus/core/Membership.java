package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;

/**
 * The current configuration, and this replica's role in it. A node that the configuration does not
 * list with this disk is a <em>guest</em>. Like a learner, it fetches decided entries and has no
 * vote.
 */
final class Membership {
  private final int self;
  private final Incarnation incarnation;

  /** The current configuration, and the slot from which it holds. */
  private ConfigurationRange range;

  /** Derived from {@link #range}. */
  private boolean votes;

  /** Derived from {@link #range}. */
  private List<Integer> otherVoters = List.of();

  Membership(int self, Incarnation incarnation, ConfigurationRange range) {
    this.self = self;
    this.incarnation = incarnation;
    this.range = range;
    look();
  }

  /** Switches to {@code next}, whose stop-sign is decided. */
  void enter(ConfigurationRange next) {
    long now = configuration().number();
    long then = next.configuration().number();
    InvariantViolation.check(
        now == 0 || then == now + 1, "I9: configurations follow each other", then, now + 1);
    range = next;
    look();
  }

  Incarnation incarnation() {
    return incarnation;
  }

  ConfigurationRange range() {
    return range;
  }

  Configuration configuration() {
    return range.configuration();
  }

  /** Whether the configuration lists this node, with this disk, as a voter. */
  boolean votes() {
    return votes;
  }

  /** The configuration in which this replica votes and may be sent a Sync; 0 if none. */
  long votesIn() {
    return votes ? configuration().number() : 0;
  }

  /** The other voters, ascending. */
  List<Integer> otherVoters() {
    return otherVoters;
  }

  private void look() {
    Configuration now = range.configuration();
    votes = now.isVoter(self) && now.names(self, incarnation);
    otherVoters = now.voters().stream().filter(node -> node != self).toList();
  }
}
