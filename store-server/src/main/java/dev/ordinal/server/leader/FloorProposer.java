package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.replica.StoreReplica;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * MVCC compaction: while this replica leads, proposes to raise the floor, the oldest readable order
 * ID, as the retention policy requires. Proposals of two leaders do no harm, since the floor never
 * falls.
 */
public final class FloorProposer {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final AtomicBoolean underWay = new AtomicBoolean();

  public FloorProposer(StoreReplica replica, CommitPipeline commits) {
    this.replica = replica;
    this.commits = commits;
  }

  /** Reads the journal, so it may block. */
  public void poll() {
    if (replica.consensus().role() == ReplicaView.Role.LEADER) {

      wanted().ifPresent(order -> propose(new RetentionChange.MoveFloor(order)));
    }
  }

  private OptionalLong wanted() {
    try {
      return replica.journal().wantedFloor();
    } catch (NotRetained moved) {
      return OptionalLong.empty(); // another proposal has just moved the floor
    }
  }

  /** One proposal at a time. After a failure, the leader's next poll proposes it again. */
  private void propose(RetentionChange change) {
    if (underWay.compareAndSet(false, true)) {
      Command command = new Command.Retain(change);
      commits.submitInternal(command, _ -> underWay.set(false), _ -> underWay.set(false));
    }
  }
}
