package dev.ordinal.server.leader;

import dev.ordinal.common.Printable;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.backup.BackupHolds;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.replica.StoreReplica;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this replica leads, releases the hold of a backup that has fallen too far behind. A backup
 * that has stopped must not fill the store.
 */
public final class BackupHoldLimit {
  private static final Logger LOG = LoggerFactory.getLogger(BackupHoldLimit.class);

  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final WriteGate gate;
  private final AtomicBoolean underWay = new AtomicBoolean();

  public BackupHoldLimit(StoreReplica replica, CommitPipeline commits, WriteGate gate) {
    this.replica = replica;
    this.commits = commits;
    this.gate = gate;
  }

  /** Reads the journal, so it may block. */
  public void poll() {
    Hold lowest = BackupHolds.lowest(replica.journal().head());
    if (lowest == null || replica.consensus().role() != ReplicaView.Role.LEADER) {
      return;
    }
    long bytes = replica.journal().bytesAfter(lowest.order());
    long bytesMax = BackupHolds.bytesMax(gate.space().quotaBytes());
    if (bytes > bytesMax && underWay.compareAndSet(false, true)) {
      LOG.warn(
          "releasing the hold {}: it keeps {} bytes of records, and the limit is {}; that backup"
              + " needs a new base if the floor passes order ID {}",
          Printable.line(lowest.name()),
          bytes,
          bytesMax,
          lowest.order());
      Command release = new Command.Retain(new RetentionChange.ReleaseHold(lowest.name()));
      commits.submitInternal(release, _ -> underWay.set(false), _ -> underWay.set(false));
    }
  }
}
