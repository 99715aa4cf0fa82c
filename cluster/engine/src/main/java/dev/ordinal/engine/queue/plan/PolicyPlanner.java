package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.waiting.WaitReason;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Decides which starts of a policy get capacity now, in that policy's order. An object makes one
 * pass.
 */
public final class PolicyPlanner {
  private final ClusterView view;
  private final QueuePlacement placement;

  public PolicyPlanner(ClusterView view, RandomGenerator chance) {
    this.view = view;
    this.placement = QueuePlacement.ofPolicy(view, chance);
  }

  /** Gives the next task or gang its turn. */
  public Turn next(Backlog.Entry entry) {
    WaitingWork work = entry.work();
    Turn turn = new Turn(work);
    Optional<WaitReason> refusal = view.refusal(work, placement.ofShare(work.share()));
    if (entry.stopping() > 0) {
      turn.block(() -> new WaitReason.Stopping(entry.stopping()));
    } else if (refusal.isPresent()) {
      turn.block(refusal::orElseThrow);
      turn.lacks(Turn.Shortage.QUOTA);
    } else if (!placement.place(turn, entry, true) && turn.shortage() != Turn.Shortage.RIVAL) {
      turn.lacks(Turn.Shortage.ROOM);
    }
    return turn;
  }
}
