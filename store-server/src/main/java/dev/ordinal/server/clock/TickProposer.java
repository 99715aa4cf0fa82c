package dev.ordinal.server.clock;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.replica.StoreReplica;
import java.time.Duration;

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

  /** Returns the time until the next call. Never blocks. */
  public Duration poll() {
    boolean leads = replica.consensus().role() == ReplicaView.Role.LEADER;
    ClockState state =
        ClockState.of(
            replica.journal()); // before the time is read, so that no time before its mark counts
    Command.Tick tick = stopwatch.poll(System.nanoTime(), leads, state);
    if (tick != null) {
      commits.submitInternal(tick, this::decided, stopwatch::refused);
    }
    return stopwatch.planSleep(state);
  }

  private void decided(Outcome outcome) {
    if (outcome instanceof Outcome.ClockMarked(long mark, _)) {
      stopwatch.counted(mark, replica.journal().head().order().order());
    } else {
      stopwatch.stop();
    }
  }
}
