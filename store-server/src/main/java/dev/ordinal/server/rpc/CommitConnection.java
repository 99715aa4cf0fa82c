package dev.ordinal.server.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.NotAccepted;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import dev.ordinal.proto.store.v1.Undetermined;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.replica.Bundle;
import dev.ordinal.server.replica.Caller;
import dev.ordinal.server.replica.Counts;
import dev.ordinal.server.replica.SlotProposal;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.wire.CommitFrames;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One client's stream of transactions. The outcomes of a slot leave as one frame, with the credit
 * that they free. Credit returns only with outcomes that were sent, so what gathers for a client
 * that does not read is bounded by its credit; and one that ignores its credit is not read from.
 *
 * <p>Invariant: {@code unanswered} counts what came in and was not sent back, gathered outcomes
 * included.
 */
final class CommitConnection implements StreamObserver<byte[]>, Bundle {
  /** Of outcomes that wait: a client that leaves more lying is not read from. */
  private static final long UNREAD_BYTES_MAX = 4 << 20;

  private final StoreReplica replica;
  private final Door door;
  private final CommitGate gate;
  private final PresentRows rows;
  private final @Nullable AuthorizedCall call = AuthorizedCall.current();
  private final ServerCallStreamObserver<CommitReplyFrame> replies;
  private final CallFlow flow = CallFlow.current();
  private final long history;

  private final ReplyFrames frames = new ReplyFrames();

  /** The client reads runs of outcomes. */
  private volatile boolean runsRead;

  private long countedBytes;
  private int unanswered;
  private boolean paused;
  private boolean halfClosed;
  private boolean ended;

  /**
   * What all connections share.
   *
   * @param creditMax transactions that may be unanswered on one
   */
  record Door(Leaders leaders, Authorizer access, QuotaCheck quota, int creditMax) {}

  /** Made on the thread on which the call comes in. */
  CommitConnection(
      StoreReplica replica, Door door, PresentRows rows, StreamObserver<CommitReplyFrame> replies) {
    this.replica = replica;
    this.door = door;
    this.gate = new CommitGate(replica.journal(), door.access());
    this.rows = rows;
    this.history = replica.journal().head().history();
    this.replies = Replies.forgiving(replies);
    this.replies.disableAutoRequest();
    this.replies.setOnReadyHandler(this::send);
  }

  /** Grants the first credit. */
  synchronized void open() {
    replies.onNext(
        CommitReplyFrame.newBuilder().setCredit(door.creditMax()).setHistory(history).build());
    replies.request(1);
  }

  @Override
  public void onNext(byte[] frame) {
    long began = System.nanoTime();
    List<CommitFrames.Submission> submissions;
    try {
      CommitFrames.Frame read = CommitFrames.ofFrame(frame);
      submissions = read.submissions();
      runsRead |= read.runsRead();
    } catch (InvalidProtocolBufferException e) {
      end(Errors.malformed("not an encoded CommitFrame"));
      return;
    }
    synchronized (this) {
      unanswered += submissions.size();
    }
    submit(submissions);
    replica.counts().spent(Counts.Stage.RECEIVE, began);
    readOn();
  }

  private synchronized void readOn() {
    paused = unanswered > door.creditMax() || frames.bytes() > UNREAD_BYTES_MAX;
    if (!paused) {
      replies.request(1);
    }
  }

  /** What came together is proposed together, so that it stands in one slot. */
  private void submit(List<CommitFrames.Submission> submissions) {
    Cohort cohort = new Cohort();
    for (CommitFrames.Submission submission : submissions) {
      CommitGate.Checked checked = check(submission);
      if (checked == null) {
        continue;
      }
      if (!cohort.proposal.hasRoom(checked.encoded())) {
        cohort.propose();
        cohort = new Cohort();
      }
      submit(submission, checked, cohort);
    }
    cohort.propose();
    send(); // what was certain at once
  }

  private void submit(
      CommitFrames.Submission submission, CommitGate.Checked checked, Cohort cohort) {
    Transaction repeated = submission.rowsWanted() ? checked.submit().transaction() : null;
    Sender sender = new Sender(submission.tag(), repeated);
    Outcome foregone = replica.foregone(checked.submit());
    if (foregone != null) {
      gather(sender, foregone);
      return;
    }
    QuotaCheck.Held held = door.quota().check(checked.submit().transaction(), checked.encoded());
    if (held != null) {
      TaggedOutcome.Builder refusal = later(sender.tag(), held.message());
      refusal.getNotAcceptedBuilder().setStoreFull(held.isStoreFull());
      gather(refusal);
      return;
    }
    try {
      cohort.add(sender, checked, gate.reserve(call, checked));
    } catch (StatusRuntimeException e) {
      refuse(submission.tag(), e);
    }
  }

  /** Null: it is refused, and that answer is gathered. */
  private CommitGate.@Nullable Checked check(CommitFrames.Submission submission) {
    Payload command = door.access().judgedNow(submission.command(), replica.progress());
    switch (CommandCodec.decodeSent(command.bytes())) {
      case Command.Submit submit -> {
        try {
          return gate.check(call, command, submit);
        } catch (StatusRuntimeException e) {
          refuse(submission.tag(), e);
        }
      }
      case Command.Malformed(String reason, _) -> gather(invalid(submission.tag(), reason));
      case Command.OpenSession _,
          Command.CloseSession _,
          Command.GrantLease _,
          Command.RevokeLease _,
          Command.KeepAlive _,
          Command.Tick _,
          Command.Barrier _,
          Command.Judged _,
          Command.Configure _,
          Command.Retain _ ->
          throw new IllegalStateException("a frame holds transactions");
    }
    return null;
  }

  private void refuse(long tag, StatusRuntimeException why) {
    // The next frame ends such a stream, and the client opens one with its renewed token.
    boolean needsRenewal =
        why.getStatus().getCode() == Status.Code.UNAUTHENTICATED
            && call != null
            && door.access().needsRenewal(call.who());
    String text = String.valueOf(why.getStatus().getDescription());
    gather(needsRenewal || Errors.isTemporary(why) ? later(tag, text) : invalid(tag, text));
  }

  private void gather(Sender sender, Outcome outcome) {
    if (runsRead && outcome instanceof Outcome.Committed committed && committed.isFirstChoice()) {
      gatherCommitted(sender.tag(), committed.order());
      return;
    }
    if (outcome instanceof Outcome.RulesChanged) {
      gather(later(sender.tag(), Errors.RULES_CHANGED));
      return;
    }
    if (outcome instanceof Outcome.SlotFull) {
      gather(later(sender.tag(), Errors.SLOT_FULL));
      return;
    }
    TaggedOutcome.Builder told =
        TaggedOutcome.newBuilder().setTag(sender.tag()).setOutcome(OutcomeCodec.toMessage(outcome));
    Transaction repeated = sender.repeated();
    if (repeated != null && hasRoomForRows()) {
      rows.after(outcome, repeated).ifPresent(told::setPresent);
    }
    gather(told);
  }

  private synchronized void gatherCommitted(long tag, long order) {
    frames.addCommitted(tag, order);
  }

  private synchronized boolean hasRoomForRows() {
    return frames.hasRoomForRows();
  }

  private synchronized void gather(TaggedOutcome.Builder outcome) {
    frames.add(outcome.build());
    countGathered();
  }

  /** Outcomes that wait for their client count towards the memory of its connection. */
  private void countGathered() {
    flow.hold(frames.bytes() - countedBytes);
    countedBytes = frames.bytes();
  }

  /** Sends what has gathered, if the client reads. */
  @Override
  public synchronized void send() {
    CommitReplyFrame.Builder frame = ended || !replies.isReady() ? null : frames.take();
    countGathered();
    if (frame == null) {
      return;
    }
    int count = frame.getCredit();
    replies.onNext(frame.setHistory(history).build());
    unanswered -= count;
    if (halfClosed) {
      completeWhenAnswered();
    } else if (paused) {
      readOn();
    }
  }

  private void completeWhenAnswered() {
    if (unanswered == 0 && !ended) {
      ended = true;
      replies.onCompleted();
    }
  }

  private synchronized void end(RuntimeException error) {
    if (!ended) {
      ended = true;
      replies.onError(error);
    }
  }

  /** The client is gone; what it sent goes its way, and nobody hears of it. */
  @Override
  public synchronized void onError(Throwable cause) {
    ended = true;
  }

  @Override
  public synchronized void onCompleted() {
    halfClosed = true;
    completeWhenAnswered();
  }

  private static TaggedOutcome.Builder invalid(long tag, String why) {
    return TaggedOutcome.newBuilder()
        .setTag(tag)
        .setNotAccepted(notAccepted(NotAccepted.Reason.INVALID).setMessage(why));
  }

  /** Nothing of it entered the log; it can be sent again. */
  private static TaggedOutcome.Builder later(long tag, String why) {
    return TaggedOutcome.newBuilder()
        .setTag(tag)
        .setNotAccepted(
            notAccepted(NotAccepted.Reason.OVERLOADED)
                .setRetryAfterMillis(Errors.RETRY_AFTER_MILLIS)
                .setMessage(why));
  }

  private static NotAccepted.Builder notAccepted(NotAccepted.Reason reason) {
    return NotAccepted.newBuilder().setReason(reason);
  }

  /**
   * Who waits for the outcome of a transaction.
   *
   * @param repeated the transaction, if its author reads again when it is refused
   */
  private record Sender(long tag, @Nullable Transaction repeated) {}

  /** Transactions of one frame that will be proposed together. */
  private final class Cohort {
    private final SlotProposal proposal = new SlotProposal();
    private final List<Sender> senders = new ArrayList<>();
    private final List<Quotas.Reservation> held = new ArrayList<>();

    void add(Sender sender, CommitGate.Checked checked, Quotas.Reservation reservation) {
      proposal.add(checked.encoded(), checked.submit());
      senders.add(sender);
      held.add(reservation);
    }

    void propose() {
      if (!senders.isEmpty()) {
        replica.propose(
            proposal, new Submitted(senders, () -> held.forEach(Quotas.Reservation::release)));
      }
    }
  }

  private final class Submitted implements Caller {
    private final List<Sender> senders;
    private final Runnable answered;

    Submitted(List<Sender> senders, Runnable answered) {
      this.senders = senders;
      this.answered = answered;
    }

    @Override
    public Bundle decided(List<Outcome> outcomes) {
      answered.run();
      for (int i = 0; i < outcomes.size(); i++) {
        gather(senders.get(i), outcomes.get(i));
      }
      return CommitConnection.this;
    }

    @Override
    public void refused(RequestAnswer verdict) {
      answered.run();
      TaggedOutcome.Builder refusal = refusal(verdict);
      senders.forEach(sender -> gather(refusal.setTag(sender.tag())));
      send();
    }

    private TaggedOutcome.Builder refusal(RequestAnswer verdict) {
      TaggedOutcome.Builder outcome = TaggedOutcome.newBuilder();
      return switch (verdict) {
        case RequestAnswer.NotLeader(int leader) ->
            outcome.setNotAccepted(
                notAccepted(NotAccepted.Reason.NOT_LEADER)
                    .setLeader(door.leaders().hint(leader))
                    .setRetryAfterMillis(Errors.RETRY_AFTER_MILLIS));
        case RequestAnswer.Overloaded _ ->
            outcome.setNotAccepted(
                notAccepted(NotAccepted.Reason.OVERLOADED)
                    .setRetryAfterMillis(Errors.RETRY_AFTER_MILLIS));
        case RequestAnswer.TooLarge tooLarge ->
            outcome.setNotAccepted(
                notAccepted(NotAccepted.Reason.INVALID).setMessage(tooLarge.toString()));
        case RequestAnswer.Undetermined _ ->
            outcome.setUndetermined(Undetermined.getDefaultInstance());
        case RequestAnswer.OnReads _, RequestAnswer.OnMembership _ ->
            throw new IllegalStateException("not a commit: " + verdict);
      };
    }
  }
}
