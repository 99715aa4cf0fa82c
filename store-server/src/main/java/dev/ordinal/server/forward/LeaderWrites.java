package dev.ordinal.server.forward;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.auth.LeaseAccess;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.CommandGroup;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.commit.TransactionBatch;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.StoreReplica;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes writes and submits them to this replica's {@link CommitPipeline}. The leader's own
 * writes and forwarded ones pass the same checks here.
 */
final class LeaderWrites {
  /** The router finds the leader by itself. */
  private static final LeaderHints NO_HINTS = new LeaderHints(_ -> null);

  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final Authorizer access;
  private final LeaseAccess leases;

  /** A write of all keys whose past a compaction mark hides. The mark needs its rights. */
  private final Transaction compaction;

  /** The leases for which a grant with an owner is in flight, that must be their first one. */
  private final Set<Long> granting = ConcurrentHashMap.newKeySet();

  LeaderWrites(
      StoreReplica replica, CommitPipeline commits, Authorizer access, KeyRange compacted) {
    this.compaction = Transaction.blind(List.of(new Operation.DeleteRange(compacted, true)));
    this.replica = replica;
    this.commits = commits;
    this.access = access;
    this.leases = new LeaseAccess(replica.journal(), access);
  }

  /** Submits independent writes of one author. The transactions of a waiter share a proposal. */
  void submit(@Nullable AuthorizedCall author, List<Write> writes) {
    TransactionBatch batch = commits.batch(author, ReplyBatch.NONE);
    for (Write write : writes) {
      Reply reply = new Reply(write);
      if (write.isTransaction()) {
        batch.add(write.command(), reply);
        continue;
      }
      try {
        submitCommand(author, write.command(), reply);
      } catch (RequestFailure refused) {
        reply.onRejected(refused);
      }
    }
    batch.submit();
  }

  private void submitCommand(@Nullable AuthorizedCall author, Payload encoded, Reply reply) {
    long authorizedAt = replica.progress().order();
    Command command = CommandCodec.decodeSent(encoded.bytes());
    if (command instanceof Command.KeepAlive renewal && renewal.sessions().isEmpty()) {
      access.requireLeases(author, renewal.leases());
      commits.submitInternal(renewal, reply::onOutcome, reply::onNoOutcome);
      return;
    }
    List<Payload> commands = List.of(encoded);
    IdentityQuotas.Amounts amounts = new IdentityQuotas.Amounts();
    if (command instanceof Command.GrantLease grant) {
      LeaseAccess.Grant allowed = leases.authorizeGrant(author, grant.lease());
      amounts = allowed.amounts();
      if (allowed.claim() != null) {
        if (grant.onlyIfNew() && !reserve(grant.lease(), reply)) {
          return;
        }
        commands = List.of(encoded, Payload.wrap(allowed.claim().build().toByteArray()));
      }
    } else if (command instanceof Command.RevokeLease(long lease)) {
      access.requireLeases(author, List.of(lease));
    } else if (command instanceof Command.Malformed malformed) {
      throw Errors.of(malformed);
    } else if (command instanceof Command.Configure(SettingsChange.MarkCompacted _)) {
      access.requireRight(author, compaction);
    } else {
      throw Errors.malformed("a client cannot write " + command.getClass().getSimpleName());
    }
    commits.submitCommands(author, new CommandGroup(commands, authorizedAt, amounts), reply);
  }

  /**
   * The owner's row commits even if the grant before it finds that the lease exists. So such a
   * grant must not enter the log. Returns false if {@code reply} was answered instead.
   */
  private boolean reserve(long lease, Reply reply) {
    if (!granting.add(lease)) {
      throw Errors.overloaded("grants of this lease", 1, 1);
    }
    reply.onResult = () -> granting.remove(lease);
    if (replica.journal().leaseHeader(lease) == null) {
      return true;
    }
    reply.onOutcome(new Outcome.LeaseExists(lease));
    return false;
  }

  private final class Reply extends PendingCommit {
    private final Write write;
    private Runnable onResult = () -> {};

    Reply(Write write) {
      this.write = write;
    }

    @Override
    protected Waiter waiter() {
      return write.waiter();
    }

    @Override
    protected void onOutcome(Outcome outcome) {
      onResult.run();
      write
          .result()
          .accept(new WriteResult.Decided(outcome, replica.journal().head().slot().slot()));
    }

    @Override
    protected void onRejected(RequestFailure failure) {
      onResult.run();
      write.result().accept(new WriteResult.Failed(failure));
    }

    @Override
    protected void onNoOutcome(RequestAnswer answer) {
      onRejected(Errors.of(answer, Origin.NONE, NO_HINTS));
    }
  }
}
