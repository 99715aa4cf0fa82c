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
 * Proposes to move the floor while this replica leads, as the policy asks for. Two leaders may both
 * propose: the floor never falls.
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
  public void look() {
    if (replica.consensus().role() == ReplicaView.Role.LEADER) {

      wanted().ifPresent(order -> propose(new RetentionChange.MoveFloor(order)));
    }
  }

  private OptionalLong wanted() {
    try {
      return replica.journal().wantedFloor();
    } catch (NotRetained moved) {
      return OptionalLong.empty(); // another's proposal moved the floor just now
    }
  }

  /** One at a time. After a refusal, whoever leads next looks by itself. */
  private void propose(RetentionChange change) {
    if (underWay.compareAndSet(false, true)) {
      Command command = new Command.Retain(change);
      commits.submitInternal(command, _ -> underWay.set(false), _ -> underWay.set(false));
    }
  }
}
