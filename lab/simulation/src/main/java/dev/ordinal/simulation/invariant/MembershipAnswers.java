package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.RequestAnswer;
import java.util.TreeSet;

/** A caller who is told that a change of the membership was decided is told the truth. */
public final class MembershipAnswers {
  private static final String NAME = "whoever asks for a change is told the truth";

  private final Configurations configurations;
  private final TreeSet<Long> open = new TreeSet<>();

  MembershipAnswers(Configurations configurations) {
    this.configurations = configurations;
  }

  /** Someone asked a process for a change, or for another leader. */
  public void onRequested(long ticket) {
    open.add(ticket);
  }

  /** Whether {@code ticket} is of a change, which has its last word now. */
  boolean onAnswer(long ticket, RequestAnswer verdict) {
    if (!open.remove(ticket)) {
      return false;
    }
    if (verdict instanceof RequestAnswer.Reconfigured(var configuration)) {
      ConfigurationRange decided = configurations.numbered(configuration.number());
      if (decided == null || !decided.configuration().equals(configuration)) {
        throw new Violation(
            NAME, "ticket %d: %s, decided is %s".formatted(ticket, verdict, decided));
      }
    }
    return true;
  }
}
