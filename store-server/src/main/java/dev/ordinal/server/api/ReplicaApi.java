package dev.ordinal.server.api;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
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
import dev.ordinal.server.auth.LeaseAccess;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.commit.TransactionBatch;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.forward.WriteRouter;
import dev.ordinal.server.health.Health;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadCoordinator;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.status.ReplicaFacts;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@link StoreApi} on the replica in this process. */
public final class ReplicaApi implements StoreApi {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final ReadCoordinator reads;
  private final WriteRouter writes;
  private final LeaseAccess leases;
  private final ReplicaFacts facts;

  public ReplicaApi(
      StoreReplica replica,
      CommitPipeline commits,
      ReadCoordinator reads,
      WriteRouter writes,
      Authorizer access,
      ReplicaFacts facts) {
    this.replica = replica;
    this.commits = commits;
    this.reads = reads;
    this.writes = writes;
    this.leases = new LeaseAccess(replica.journal(), access);
    this.facts = facts;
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
  public void submitTrusted(Command command, PendingCommit commit) {
    commits.submitTrusted(command, commit);
  }

  @Override
  public void submitInternal(
      Command command, Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome) {
    commits.submitInternal(command, onOutcome, onNoOutcome);
  }

  @Override
  public void write(
      @Nullable AuthorizedCall author, Command command, Waiter waiter, WriteCallback callback) {
    writes.write(author, command, waiter, callback);
  }

  @Override
  public SnapshotPin pin() {
    return replica.journal().feed().pin();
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
  public @Nullable LeaseImage lease(@Nullable AuthorizedCall caller, long id) {
    return leases.find(caller, id);
  }

  @Override
  public @Nullable LeaseHeader leaseHeader(@Nullable AuthorizedCall caller, long id) {
    return leases.findHeader(caller, id);
  }

  @Override
  public List<Long> leases() {
    return leases.granted();
  }

  @Override
  public @Nullable Digest digestAt(long order) {
    return replica.journal().digestAt(order);
  }

  @Override
  public StoreStatus status() {
    return new StoreStatus(replica.consensus(), head(), facts.gate().space());
  }

  @Override
  public Head head() {
    return replica.journal().head();
  }

  @Override
  public long clusterId() {
    return Formatting.bits(facts.folder().identity().clusterId());
  }

  @Override
  public int node() {
    return facts.node();
  }

  @Override
  public boolean hasLeader() {
    return replica.consensus().leader() != 0;
  }

  @Override
  public Health health() {
    return facts.health().get();
  }

  @Override
  public List<StoreMember> members() {
    return replica.consensus().configuration().members().stream().map(this::describe).toList();
  }

  private StoreMember describe(Configuration.Member member) {
    return new StoreMember(
        member.node(),
        member.role() == Configuration.Role.VOTER,
        facts.peers().address(member.node()),
        facts.peers().etcdUrl(member.node()));
  }

  @Override
  public void transferLeadership(int node, Consumer<RequestAnswer> answer) {
    replica.transfer(node, answer);
  }
}
