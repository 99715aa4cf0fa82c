package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.replica.StoreReplica;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * MVCC compaction: while this replica leads, proposes to raise the floor, the oldest readable order
 * ID, as the retention policy requires. Proposals of two leaders do no harm, since the floor never
 * falls.
 *
 * <p>etcd's clients watch from the revision that they have read, however old it is. So a store with
 * their keys keeps its last record, unless it is short of space.
 */
public final class FloorProposer {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final WriteGate gate;
  private final KeyRange etcdKeys;
  private final AtomicBoolean underWay = new AtomicBoolean();

  /** The last order ID that was found to be worth keeping. For the polling thread. */
  private long keptOrder;

  public FloorProposer(
      StoreReplica replica, CommitPipeline commits, WriteGate gate, KeyRange etcdKeys) {
    this.gate = gate;
    this.etcdKeys = etcdKeys;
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
      OptionalLong wanted = replica.journal().wantedFloor();
      Head head = replica.journal().head();
      long last = head.order().order();
      if (!wanted.equals(OptionalLong.of(last)) || !keeps(last)) {
        return wanted;
      }
      return last - 1 > head.retention().floor() ? OptionalLong.of(last - 1) : OptionalLong.empty();
    } catch (NotRetained moved) {
      return OptionalLong.empty(); // another proposal has just moved the floor
    }
  }

  private boolean keeps(long last) {
    if (keptOrder != last && (hasEtcdKeys(last - 1) || hasEtcdKeys(last))) {
      keptOrder = last;
    }
    return keptOrder == last && gate.space().level() == DiskSpace.Level.OK;
  }

  private boolean hasEtcdKeys(long order) {
    return !replica.journal().reader().scanKeys(etcdKeys, order, 1).entries().isEmpty();
  }

  /** One proposal at a time. After a failure, the leader's next poll proposes it again. */
  private void propose(RetentionChange change) {
    if (underWay.compareAndSet(false, true)) {
      Command command = new Command.Retain(change);
      commits.submitInternal(command, _ -> underWay.set(false), _ -> underWay.set(false));
    }
  }
}
