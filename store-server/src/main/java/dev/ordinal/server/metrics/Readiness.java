package dev.ordinal.server.metrics;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.server.health.Stall;
import org.jspecify.annotations.Nullable;

/**
 * Whether requests should be sent to this replica, and if not, why.
 *
 * @param why for people; one line
 */
record Readiness(boolean ready, String why) {
  /**
   * The most decided slots that a ready replica may lag by. Lag below this is normal under load.
   */
  static final long LAG_SLOTS_MAX = 1_000;

  /**
   * Decides by the leader, the lag and the progress.
   *
   * @param applied the last slot that readers see
   * @param refusal why a peer does not talk to this node; null if none refuses it
   * @param stall null if the replica is not stalled
   */
  static Readiness of(
      ReplicaView view, long applied, @Nullable String refusal, @Nullable Stall stall) {
    if (view.leader() == 0) {
      return new Readiness(false, refusal == null ? "no leader is known" : refusal);
    }
    if (stall != null) {
      return new Readiness(false, "stalled: " + stall.why());
    }
    long lag = Math.max(view.heard(), view.decided()) - applied;
    if (lag > LAG_SLOTS_MAX) {
      return new Readiness(
          false,
          "%d slots behind node %d, which leads; at most %d are allowed"
              .formatted(lag, view.leader(), LAG_SLOTS_MAX));
    }
    return new Readiness(true, "ready; node %d leads".formatted(view.leader()));
  }
}
