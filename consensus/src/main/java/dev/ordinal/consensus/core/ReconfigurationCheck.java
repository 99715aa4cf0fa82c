package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.QuorumSystem;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a leader may propose a membership change. Safety needs no overlap between the two
 * configurations, because the old one decides the stop-sign that starts the new one. The check
 * protects liveness: a configuration without a quorum could never be replaced.
 */
final class ReconfigurationCheck {
  private ReconfigurationCheck() {}

  /**
   * Returns why {@code next} may not be proposed, or null if it may.
   *
   * @param ready the voters of {@code next} that are live, have the listed disk, and are nearly up
   *     to date
   */
  static @Nullable RequestAnswer refusal(
      Configuration now, Configuration next, Set<Integer> ready) {
    if (next.number() != now.number() + 1) {
      return new RequestAnswer.OutOfTurn(now.number(), next.number());
    }
    QuorumSystem quorums = next.quorums();
    boolean able = quorums.elects(ready) && quorums.decides(ready);
    if (able && ready.contains(next.firstLeader())) {
      return null;
    }
    return new RequestAnswer.NotReady(
        next.voters().stream().filter(voter -> !ready.contains(voter)).toList());
  }
}
