package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Message;

/**
 * I23: what counts as a vote comes from the very disk that the configuration names as a voter's: no
 * learner, no removed node, and no disk that came in the place of one that was lost.
 */
record OnlyVotersVote(Configurations configurations) implements Invariant {
  private static final String NAME = "I23 only voters vote";

  @Override
  public void onLeave(int member, Message message) {
    boolean vote =
        switch (message) {
          case Message.Report _, Message.Learning _, Message.Closed _ -> false;
          case Message.InBallot _, Message.Probe _, Message.ProbeReply _ -> true;
        };
    if (!vote) {
      return;
    }
    ConfigurationRange range = configurations.numbered(message.configuration());
    if (range == null || !Configurations.votes(range.configuration(), member)) {
      throw new Violation(
          NAME, "disk %d says %s in configuration %s".formatted(member, message, range));
    }
  }
}
