package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.replica.CommitCounters;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.SlotProposal;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.wire.CommitFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The only way into the replicated log. The package documentation follows a put from here to the
 * disk. All methods are safe for use by several threads, and return without waiting for consensus.
 *
 * <p>A client's transaction passes every step of {@link #admit}. Other commands skip the steps that
 * do not apply to them: see {@link #submitCommands} and {@link #submitInternal}.
 */
public final class CommitPipeline {
  private final StoreReplica replica;
  private final Authorizer access;
  private final WriteGate disks;
  private final Features features;
  private final TransactionGate gate;
  private final Precheck precheck;
  private final LeaseHazards hazards;
  private final Renewals renewals;
  private final ThreadLocal<@Nullable LoopTurns> loops =
      ThreadLocal.withInitial(CommitPipeline::turnsOfThread);

  /** {@code renewing} is a thread that may read the disk, and that nothing else delays. */
  public CommitPipeline(
      StoreReplica replica,
      Authorizer access,
      WriteGate disks,
      Features features,
      ScheduledExecutorService renewing) {
    this.replica = replica;
    this.access = access;
    this.disks = disks;
    this.features = features;
    this.gate = new TransactionGate(replica.journal(), access);
    this.precheck = new Precheck(replica);
    this.hazards = new LeaseHazards(replica);
    this.renewals = new Renewals(this::proposeUrgently, hazards, renewing);
  }

  /**
   * Submits one transaction of a client.
   *
   * @param author null if the store had no access rules when the call began
   * @param transaction an encoded {@code Command} message that has only its transaction set
   */
  public void submit(@Nullable AuthorizedCall author, Payload transaction, PendingCommit commit) {
    TransactionBatch alone = batch(author, ReplyBatch.NONE);
    alone.add(transaction, commit);
    alone.submit();
  }

  /**
   * Starts a batch of transactions. {@code replies} is flushed once per slot with their results.
   */
  public TransactionBatch batch(@Nullable AuthorizedCall author, ReplyBatch replies) {
    return new TransactionBatch(this, author, replies);
  }

  /**
   * Submits the commands that an API built for a client. {@code commit} gets the outcome of the
   * first. They count against the author's quota, but not against the disk quota: a full store must
   * still open sessions, revoke leases and change its retention.
   */
  public void submitCommands(
      @Nullable AuthorizedCall author, CommandGroup group, PendingCommit commit) {
    SlotProposal proposal = new SlotProposal();
    List<Command> commands = new ArrayList<>();
    try {
      for (Payload command : group.commands()) {
        Payload judged = judgedAt(command, group.authorizedAt());
        commands.add(wellFormed(CommandCodec.decode(judged.bytes())));
        proposal.add(judged, commands.getLast());
      }
      IdentityQuotas.Amounts wanted =
          group
              .amounts()
              .and(IdentityQuotas.Kind.TRANSACTIONS, group.commands().size())
              .and(IdentityQuotas.Kind.TRANSACTION_BYTES, proposal.bytes());
      commit.hold(access.reserve(author, wanted));
    } catch (RequestFailure failure) {
      commit.onRejected(failure);
      return;
    }
    ProposalCallback callback = commit;
    for (Command command : commands) {
      callback = hazards.watch(command, callback);
    }
    propose(author, proposal, commit.waiter().as(commit.waiter().sender().aside()), callback);
  }

  /** Submits a command of the server itself, which waits for its turn. No access rule applies. */
  public void submitTrusted(Command command, PendingCommit commit) {
    Outcome known = precheck.outcomeOf(command);
    if (known == null) {
      propose(null, proposalOf(command), commit.waiter(), hazards.watch(command, commit));
    } else {
      commit.onOutcome(known);
    }
  }

  /**
   * Submits a command of the server itself, such as a clock tick, or a renewal that the caller has
   * authorized. It overtakes all waiting work, and no access rule and no quota applies. One of the
   * callbacks runs once, and must not block.
   */
  public void submitInternal(
      Command command, Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome) {
    Outcome known = precheck.outcomeOf(command);
    if (known != null) {
      onOutcome.accept(known);
    } else if (command instanceof Command.KeepAlive renewal) {
      renewals.renew(renewal, onOutcome, onNoOutcome);
    } else {
      renewals.flush();
      proposeUrgently(command, hazards.watch(command, new Internal(onOutcome, onNoOutcome)));
    }
  }

  private void proposeUrgently(Command command, ProposalCallback callback) {
    propose(null, proposalOf(command), Waiter.within(Sender.STORE, System.nanoTime()), callback);
  }

  private static SlotProposal proposalOf(Command command) {
    return SlotProposal.of(Payload.wrap(CommandEncoder.encode(command)), command);
  }

  /** Does {@code job} at once, unless the current thread is a busy event loop. */
  void takeIn(LoopTurns.Job job) {
    LoopTurns turns = loops.get();
    if (turns != null) {
      turns.add(job);
      return;
    }
    boolean isDone = false;
    while (!isDone) {
      isDone = job.step();
    }
  }

  private static @Nullable LoopTurns turnsOfThread() {
    Executor afterSockets = EventLoops.currentAfterSockets();
    return afterSockets == null ? null : new LoopTurns(afterSockets, System::nanoTime);
  }

  /** Counts the time from {@code beganNanos} until now as that of receiving. */
  void received(long beganNanos) {
    replica.counts().spent(CommitCounters.Stage.RECEIVE, beganNanos);
  }

  /**
   * Runs all checks on a client's transaction: mark, decode, authorize, precheck, feature level,
   * holders, disk quota, author's quota. Returns null if {@code commit} has got its result instead.
   */
  @Nullable CheckedCommand admit(
      @Nullable AuthorizedCall author, Payload transaction, PendingCommit commit) {
    Outcome known;
    try {
      // The order ID is read before the rules are: a change between the two must not go unnoticed.
      Payload judged =
          access.hasRules() ? judgedAt(transaction, replica.progress().order()) : transaction;
      CheckedCommand checked = gate.authorize(author, judged, decodeTransaction(judged));
      commit.onDecoded(checked.submit().transaction());
      // Before the quotas: the retry of a committed transaction gets its outcome in a full store.
      known = precheck.outcomeOf(checked.submit());
      if (known == null) {
        if (isTooNew(checked)) {
          refuseAsTooNew(commit);
          return null;
        }
        requireHolderIndex(checked);
        requireDiskSpace(checked);
        commit.hold(gate.reserve(author, checked));
        return checked;
      }
    } catch (RequestFailure failure) {
      commit.onRejected(failure);
      return null;
    }
    commit.onOutcome(known);
    return null;
  }

  /**
   * Records in the command which access rules authorized it. The state machine refuses the command
   * if a rule changed after {@code order}, so a revoked right cannot be used by a queued request.
   */
  private static Payload judgedAt(Payload command, long order) {
    return CommitFrames.judgedAt(command, order);
  }

  private static Command.Submit decodeTransaction(Payload encoded) {
    if (wellFormed(CommandCodec.decodeSent(encoded.bytes())) instanceof Command.Submit submit) {
      return submit;
    }
    throw new IllegalArgumentException("the submitted command is not a transaction");
  }

  static Command wellFormed(Command decoded) {
    if (decoded instanceof Command.Malformed malformed) {
      throw Errors.of(malformed);
    }
    return decoded;
  }

  /** An older replica could not read these operations, and its state would diverge. */
  private boolean isTooNew(CheckedCommand checked) {
    return !replica.journal().head().settings().level().isAtLeast(FeatureLevel.V0_10)
        && checked
            .submit()
            .transaction()
            .hasOperation(
                each -> each instanceof Operation.LabelPool || each instanceof Operation.Extend);
  }

  /** A follower's level may lag. It must not propose either, as it could lead a moment later. */
  private void refuseAsTooNew(PendingCommit commit) {
    ReplicaView view = replica.consensus();
    if (view.role() == ReplicaView.Role.LEADER) {
      commit.onRejected(
          features.refusalOf("extending a time to live or labelling a pool", FeatureLevel.V0_10));
    } else {
      commit.onNoOutcome(new RequestAnswer.NotLeader(view.leader()));
    }
  }

  private void requireHolderIndex(CheckedCommand checked) {
    if (HolderGate.holdsBack(replica.journal(), checked.submit().transaction())
        && replica.consensus().role() == ReplicaView.Role.LEADER) {
      throw Errors.indexingHolders();
    }
  }

  /** Only the leader checks. On other replicas consensus answers with the leader's address. */
  private void requireDiskSpace(CheckedCommand checked) {
    if (replica.consensus().role() != ReplicaView.Role.LEADER) {
      return;
    }
    Transaction transaction = checked.submit().transaction();
    switch (disks.admit(transaction, checked.encoded().length(), this::currentHeader)) {
      case ADMITTED -> {}
      case DELAYED -> throw Errors.nearQuota();
      case STORE_FULL -> throw Errors.storeFull(disks.advice());
    }
  }

  private @Nullable VersionHeader currentHeader(Key key) {
    SnapshotReader reader = replica.journal().reader();
    try {
      List<KeyPage.Entry> found =
          reader.scanKeys(KeyRange.of(key), reader.lastOrder(), 1).entries();
      return found.isEmpty() ? null : found.getFirst().header();
    } catch (NotRetained | StorageFailure e) {
      return null; // The key then counts as new, and the client is told to retry or to free space.
    }
  }

  /** Adds the time, the caller and what the feature level needs. */
  void propose(
      @Nullable AuthorizedCall author,
      SlotProposal proposal,
      Waiter waiter,
      ProposalCallback callback) {
    String caller = author == null || author.who().isNobody() ? "" : author.who().name();
    proposal.stamp(new Stamp(Math.max(0, System.currentTimeMillis()), caller));
    replica.propose(proposal, waiter, features.prependTo(proposal, callback));
  }

  private record Internal(Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome)
      implements ProposalCallback {
    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      onOutcome.accept(outcomes.getFirst());
      return ReplyBatch.NONE;
    }

    @Override
    public void onConsensusFailure(RequestAnswer answer) {
      onNoOutcome.accept(answer);
    }
  }
}
