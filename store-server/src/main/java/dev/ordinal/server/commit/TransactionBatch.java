package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.SlotProposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Independent transactions of one client that arrived together. Those of one waiter are proposed
 * together, so they share a slot and one hand-over to the consensus thread. For one thread, and for
 * one use.
 */
public final class TransactionBatch {
  private static final Logger LOG = LoggerFactory.getLogger(TransactionBatch.class);

  /** A step of {@link LoopTurns} takes no further transaction at this size. */
  private static final int STEP_BYTES = 4 << 10;

  private final CommitPipeline pipeline;
  private final @Nullable AuthorizedCall author;
  private final ReplyBatch replies;
  private final Queue<Unchecked> unchecked = new ArrayDeque<>();
  private long bytes;
  private SlotProposal proposal = new SlotProposal();
  private List<PendingCommit> waiting = new ArrayList<>();

  private record Unchecked(Payload transaction, PendingCommit commit) {}

  TransactionBatch(CommitPipeline pipeline, @Nullable AuthorizedCall author, ReplyBatch replies) {
    this.pipeline = pipeline;
    this.author = author;
    this.replies = replies;
  }

  /**
   * Adds a transaction, which {@link #submit} checks.
   *
   * @param transaction an encoded {@code Command} message that has only its transaction set
   */
  public void add(Payload transaction, PendingCommit commit) {
    unchecked.add(new Unchecked(transaction, commit));
    bytes += transaction.length();
  }

  /**
   * Checks and proposes the transactions, and sends the replies that are then known. A busy event
   * loop does that later.
   */
  public void submit() {
    if (!unchecked.isEmpty()) {
      pipeline.takeIn(new Checks(unchecked.element().commit().waiter().sender()));
    }
  }

  private final class Checks implements LoopTurns.Job {
    private final Sender sender;
    private final long arrivedNanos = System.nanoTime();

    Checks(Sender sender) {
      this.sender = sender;
    }

    @Override
    public Sender sender() {
      return sender;
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public boolean step() {
      long now = System.nanoTime();
      for (long taken = 0; taken < STEP_BYTES && !unchecked.isEmpty(); ) {
        Unchecked next = unchecked.remove();
        taken += next.transaction().length();
        if (isTooLate(next.commit().waiter(), now)) {
          next.commit().onNoOutcome(new RequestAnswer.Overloaded(unchecked.size()));
        } else {
          check(next);
        }
      }
      if (unchecked.isEmpty()) {
        propose();
        replies.send();
      }
      pipeline.received(now);
      return unchecked.isEmpty();
    }

    /** It has waited longer than it has left, so the rest of its way would take too long. */
    private boolean isTooLate(Waiter waiter, long nowNanos) {
      long waited = nowNanos - arrivedNanos;
      return waited > LoopTurns.SLICE_NANOS && waiter.deadlineNanos() - nowNanos < waited;
    }

    @Override
    public void refuse(long waitingBytes) {
      for (Unchecked each : unchecked) {
        each.commit()
            .onRejected(
                Errors.overloaded(
                    "bytes of unchecked transactions", waitingBytes, LoopTurns.BYTES_MAX));
      }
      replies.send();
    }
  }

  /** A fault in one transaction must not stop the turns of other clients. */
  private void check(Unchecked next) {
    CheckedCommand checked;
    try {
      checked = pipeline.admit(author, next.transaction(), next.commit());
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("failed to check a transaction");
      next.commit().onRejected(Errors.unexpected(e));
      return;
    }
    if (checked != null) {
      gather(checked, next.commit());
    }
  }

  private void gather(CheckedCommand checked, PendingCommit commit) {
    boolean hasSameWaiter =
        waiting.isEmpty() || waiting.getFirst().waiter().equals(commit.waiter());
    if (!proposal.hasRoom(checked.encoded()) || !hasSameWaiter) {
      propose();
      proposal = new SlotProposal();
      waiting = new ArrayList<>();
    }
    proposal.add(checked.encoded(), checked.submit());
    waiting.add(commit);
  }

  private void propose() {
    if (!waiting.isEmpty()) {
      Waiter waiter = waiting.getFirst().waiter();
      pipeline.propose(author, proposal, waiter, new Proposed(waiting, replies));
    }
  }

  /** Hands each transaction of one proposal its result. */
  private record Proposed(List<PendingCommit> commits, ReplyBatch replies)
      implements ProposalCallback {
    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      commits.forEach(PendingCommit::release);
      for (int i = 0; i < outcomes.size(); i++) {
        commits.get(i).onOutcome(outcomes.get(i));
      }
      return replies;
    }

    @Override
    public void onConsensusFailure(RequestAnswer answer) {
      commits.forEach(PendingCommit::release);
      commits.forEach(commit -> commit.onNoOutcome(answer));
      replies.send();
    }
  }
}
