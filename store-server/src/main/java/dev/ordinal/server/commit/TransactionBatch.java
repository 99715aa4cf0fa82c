package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.SlotProposal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Independent transactions of one client that arrived together. Those of one waiter are proposed
 * together, so they share a slot and one hand-over to the consensus thread. For one thread, and for
 * one use.
 */
public final class TransactionBatch {
  private final CommitPipeline pipeline;
  private final @Nullable AuthorizedCall author;
  private final ReplyBatch replies;
  private SlotProposal proposal = new SlotProposal();
  private List<PendingCommit> waiting = new ArrayList<>();

  TransactionBatch(CommitPipeline pipeline, @Nullable AuthorizedCall author, ReplyBatch replies) {
    this.pipeline = pipeline;
    this.author = author;
    this.replies = replies;
  }

  /**
   * Checks {@code transaction} as {@link CommitPipeline#submit} does, and queues it if it passes.
   */
  public void add(Payload transaction, PendingCommit commit) {
    CheckedCommand checked = pipeline.admit(author, transaction, commit);
    if (checked == null) {
      return;
    }
    if (!proposal.hasRoom(checked.encoded()) || !hasSameWaiter(commit)) {
      propose();
      proposal = new SlotProposal();
      waiting = new ArrayList<>();
    }
    proposal.add(checked.encoded(), checked.submit());
    waiting.add(commit);
  }

  private boolean hasSameWaiter(PendingCommit commit) {
    return waiting.isEmpty() || waiting.getFirst().waiter() == commit.waiter();
  }

  /** Proposes the queued transactions, and sends the replies that are known already. */
  public void submit() {
    if (!waiting.isEmpty()) {
      propose();
    }
    replies.send();
  }

  private void propose() {
    pipeline.propose(author, proposal, waiting.getFirst().waiter(), new Proposed(waiting, replies));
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
