package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.ReplicaView;

/**
 * I4: accepted ≤ promised; applied ≤ decided ≤ length; a leader has at most a window of undecided
 * entries, and so has a disk that a restart reads, counted from the hint it finds.
 */
record Pointers(int windowMax) implements Invariant {
  private static final String NAME = "I4 pointers";

  @Override
  public void onStart(int member, RecoveredState recovered) {
    if (recovered.tail().size() > windowMax) {
      throw new Violation(
          NAME,
          "member %d starts with a tail of %d entries".formatted(member, recovered.tail().size()));
    }
  }

  @Override
  public void onStep(ReplicaStep step) {
    ReplicaView view = step.view();
    require(step, view.accepted().compareTo(view.promised()) <= 0, "accepted ≤ promised");
    require(step, view.applied() <= view.decided(), "applied ≤ decided");
    require(step, view.decided() <= view.length(), "decided ≤ length");
    require(step, view.matched() <= view.length(), "matched ≤ length");
    boolean inWindow =
        view.role() != ReplicaView.Role.LEADER || view.length() - view.decided() <= windowMax;
    require(step, inWindow, "a leader's length - decided ≤ window");
  }

  private static void require(ReplicaStep step, boolean holds, String claim) {
    if (!holds) {
      throw new Violation(
          NAME, "%s does not hold at member %d: %s".formatted(claim, step.member(), step.view()));
    }
  }
}
