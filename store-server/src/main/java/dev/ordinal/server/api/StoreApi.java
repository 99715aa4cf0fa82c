package dev.ordinal.server.api;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.SnapshotPin;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.commit.TransactionBatch;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.health.Health;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.replica.ReplyBatch;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The store as a client-facing protocol sees it: submit, read, subscribe and status. It has no gRPC
 * types. All methods are safe for use by several threads, and none waits for consensus.
 *
 * <p>Transactions are authorized here. For a read or a subscription, the protocol first registers
 * the call with {@link Authorizer}, which also ends the call if it loses its right later.
 */
public interface StoreApi {
  /** Submits a client's transaction, see {@link CommitPipeline#submit}. */
  void submit(@Nullable AuthorizedCall author, Payload transaction, PendingCommit commit);

  /** Submits several transactions at once, see {@link CommitPipeline#batch}. */
  TransactionBatch batch(@Nullable AuthorizedCall author, ReplyBatch replies);

  /** Submits other commands for a client, see {@link CommitPipeline#submitCommands}. */
  void submitCommands(@Nullable AuthorizedCall author, CommandGroup group, PendingCommit commit);

  /**
   * Submits a command of the server itself that waits for its turn, see {@link
   * CommitPipeline#submitTrusted}.
   */
  void submitTrusted(Command command, PendingCommit commit);

  /** Submits a command of the server itself, see {@link CommitPipeline#submitInternal}. */
  void submitInternal(
      Command command, Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome);

  /**
   * Writes on any replica: a follower forwards the write to the leader, which checks the author's
   * rights and quotas. A write that surely had no effect is repeated until the deadline, and none
   * is applied twice. The {@code submit} methods work only on the leader.
   *
   * @param command a transaction; a grant, revocation or renewal of leases; or a compaction mark
   */
  void write(
      @Nullable AuthorizedCall author, Command command, Waiter waiter, WriteCallback callback);

  /**
   * Keeps the present snapshot and all later ones readable, until the pin is closed. Take it before
   * a {@link #write} to read the state that the write found.
   */
  SnapshotPin pin();

  /**
   * Waits until this replica has a snapshot with {@code consistency}, and passes its order ID to
   * {@code callback}. Read the rows from {@link #snapshots}.
   *
   * @param history the history that the client's order IDs belong to; 0 accepts any
   * @throws RequestFailure if the order ID is negative, or the store has another history
   */
  void read(
      ReadConsistency consistency, long history, ReadDeadline deadline, ReadCallback callback);

  /** The same as {@link #read} without waiting; empty if it would have to wait. */
  OptionalLong tryRead(ReadConsistency consistency, long history);

  /** The last order ID that this replica has applied. */
  long lastOrder();

  /** Reads rows as of any retained order ID (MVCC). It may read the disk. */
  SnapshotReader snapshots();

  /**
   * Starts a subscription, which etcd calls a watch. The caller pulls its events, and closes it.
   *
   * @param afterOrder where to resume, which {@link #read} must have waited for; empty to load the
   *     current state first
   * @param wake runs when an idle subscription has new events; must not block
   */
  Subscription subscribe(Selection selection, OptionalLong afterOrder, Runnable wake);

  /**
   * A lease as this replica has applied it; null if it does not exist.
   *
   * @throws RequestFailure if another identity owns it
   */
  @Nullable LeaseImage lease(@Nullable AuthorizedCall caller, long id);

  /** The same without reading its keys. */
  @Nullable LeaseHeader leaseHeader(@Nullable AuthorizedCall caller, long id);

  /** The IDs of all granted leases, ascending. It blocks, so event loops must not call it. */
  List<Long> leases();

  /** The journal's digest through {@code order}, see {@code Journal.digestAt}. It may block. */
  @Nullable Digest digestAt(long order);

  StoreStatus status();

  /** The part of {@link #status} that is cheap enough for every request. */
  Head head();

  /** The ID of the cluster, shortened to 64 bits. It is never 0. */
  long clusterId();

  /** The ID of this replica. */
  int node();

  /** Whether this replica leads, or follows a leader. */
  boolean hasLeader();

  /** The latest sample of this replica's progress. */
  Health health();

  /** The members of the cluster, ascending by node. */
  List<StoreMember> members();

  /**
   * Makes {@code node} the leader. It works only on the leader, and the caller must have authorized
   * it. {@code answer} runs once, and must not block.
   */
  void transferLeadership(int node, Consumer<RequestAnswer> answer);
}
