package dev.ordinal.server.api;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.commit.TransactionBatch;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadCoordinator;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.StoreReplica;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@link StoreApi} on the replica in this process. */
public final class ReplicaApi implements StoreApi {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final ReadCoordinator reads;
  private final WriteGate disks;

  public ReplicaApi(
      StoreReplica replica, CommitPipeline commits, ReadCoordinator reads, WriteGate disks) {
    this.replica = replica;
    this.commits = commits;
    this.reads = reads;
    this.disks = disks;
  }

  @Override
  public void submit(@Nullable AuthorizedCall author, Payload transaction, PendingCommit commit) {
    commits.submit(author, transaction, commit);
  }

  @Override
  public TransactionBatch batch(@Nullable AuthorizedCall author, ReplyBatch replies) {
    return commits.batch(author, replies);
  }

  @Override
  public void submitCommands(
      @Nullable AuthorizedCall author, CommandGroup group, PendingCommit commit) {
    commits.submitCommands(author, group, commit);
  }

  @Override
  public void submitInternal(
      Command command, Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome) {
    commits.submitInternal(command, onOutcome, onNoOutcome);
  }

  @Override
  public void read(
      ReadConsistency consistency, long history, ReadDeadline deadline, ReadCallback callback) {
    reads.read(consistency, history, deadline, callback);
  }

  @Override
  public OptionalLong tryRead(ReadConsistency consistency, long history) {
    return reads.tryRead(consistency, history);
  }

  @Override
  public long lastOrder() {
    return replica.progress().order();
  }

  @Override
  public SnapshotReader snapshots() {
    return replica.journal().reader();
  }

  @Override
  public Subscription subscribe(Selection selection, OptionalLong afterOrder, Runnable wake) {
    return afterOrder.isEmpty()
        ? replica.journal().feed().withState(selection, wake)
        : replica.journal().feed().resume(afterOrder.getAsLong(), selection, wake);
  }

  @Override
  public StoreStatus status() {
    return new StoreStatus(replica.consensus(), replica.journal().head(), disks.space());
  }
}
