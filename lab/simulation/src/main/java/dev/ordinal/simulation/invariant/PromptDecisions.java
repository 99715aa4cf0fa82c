package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.ReplicaView;
import java.util.HashMap;
import java.util.Map;

/**
 * What a voter holds as its leader has it, and was told is decided, is decided there at once,
 * whichever of the two came first. (Nothing is lost without it, but readers wait for the next
 * message.)
 */
final class PromptDecisions implements Invariant {
  private static final String NAME = "what is here and called decided is decided here";

  /** The greatest ballot in which something was called decided, and how far. */
  private record Told(Ballot ballot, long leaderDecided) {
    static final Told NOTHING = new Told(Ballot.NONE, 0);

    Told and(Told other) {
      int order = other.ballot.compareTo(ballot);
      return order > 0 || (order == 0 && other.leaderDecided > leaderDecided) ? other : this;
    }
  }

  private final Map<Integer, Told> told = new HashMap<>();

  /** What each believed after its last step: what came before it voted, it did not hear. */
  private final Map<Integer, ReplicaView> before = new HashMap<>();

  @Override
  public void onStart(int member, RecoveredState recovered) {
    told.remove(member);
    before.remove(member);
  }

  @Override
  public void onStep(ReplicaStep step) {
    ReplicaView now = step.view();
    ReplicaView last = before.put(step.member(), now);
    if (last == null || !isVoterOf(last, now.configuration().number()) || !isVoter(now)) {
      return;
    }
    Told most = told.getOrDefault(step.member(), Told.NOTHING);
    for (Event event : step.events()) {
      if (event instanceof Event.Received(int _, Message message)
          && message.configuration() == now.configuration().number()) {
        most = most.and(told(message));
      }
    }
    told.put(step.member(), most);
    boolean synced = now.promised().equals(most.ballot()) && now.accepted().equals(most.ballot());
    if (synced && now.decided() < Math.min(most.leaderDecided(), now.matched())) {
      throw new Violation(
          NAME, "member %d was told %s and believes %s".formatted(step.member(), most, now));
    }
  }

  private static boolean isVoterOf(ReplicaView view, long configuration) {
    return isVoter(view) && view.configuration().number() == configuration;
  }

  private static boolean isVoter(ReplicaView view) {
    return view.role() != ReplicaView.Role.LEARNER;
  }

  private static Told told(Message message) {
    return message instanceof Message.FromLeader leader
        ? new Told(leader.ballot(), leader.leaderDecided())
        : Told.NOTHING;
  }
}
