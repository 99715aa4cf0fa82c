package dev.ordinal.server.clock;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.replica.StoreReplica;

/**
 * Proposes the ticks of this replica while it leads. One at a time: the next one is measured from
 * the slot of the one before.
 */
public final class TickProposer {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final Stopwatch stopwatch = new Stopwatch(Pace.DEFAULT, System.nanoTime());

  public TickProposer(StoreReplica replica, CommitPipeline commits) {
    this.replica = replica;
    this.commits = commits;
  }

  /** To be called as often as {@link Pace#DEFAULT} says; never blocks. */
  public void look() {
    boolean leads = replica.consensus().role() == ReplicaView.Role.LEADER;
    ClockState state = ClockState.of(replica.journal()); // first: no time before its mark counts
    Command.Tick tick = stopwatch.look(System.nanoTime(), leads, state);
    if (tick != null) {
      commits.submitInternal(tick, this::decided, stopwatch::refused);
    }
  }

  private void decided(Outcome outcome) {
    if (outcome instanceof Outcome.ClockMarked(long mark, _)) {
      stopwatch.counted(mark, replica.journal().head().order().order());
    } else {
      stopwatch.stop();
    }
  }
}
