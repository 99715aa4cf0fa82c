package dev.ordinal.client.internal.commit;

import dev.ordinal.client.Outcome;
import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.CommitAnswer;
import dev.ordinal.client.internal.call.Failure;
import dev.ordinal.client.internal.call.LeaderCheck;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.Run;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One CommitStream RPC: it sends frames of transactions and receives batches of outcomes.
 *
 * <p>Flow control is credit-based: the replica grants how many more transactions may be in flight.
 * A new stream starts with a credit of {@value #CREDIT_AT_START}, so it need not wait for a round
 * trip. A grant that arrives before any outcome replaces that initial credit.
 */
final class StreamPath implements CommitPath {
  /** How many transactions one frame carries at most. */
  static final int FRAME_TRANSACTIONS_MAX = 512;

  private static final int CREDIT_AT_START = Session.WINDOW;

  /** Half of the leader's queue, so that a lone client waits here and is not refused. */
  private static final long UNANSWERED_BYTES_MAX = 8 << 20;

  private static final long NONE = Long.MAX_VALUE;

  private final String address;
  private final Events events;
  private final ClientLoop loop;
  private final AdaptiveTimeout patience;
  private final LeaderCheck leaderCheck;
  private final Runnable onReplaced = this::leaveReplaced;
  private final ClientCall<CommitFrame, CommitReplyFrame> call;

  /** By tag, in the order of sending. */
  private final Map<Long, PendingCommit> unanswered = new LinkedHashMap<>();

  private long unansweredBytes;
  private long sent;

  /** How many transactions were sent before the last frame. */
  private long sentBeforeLastFrame;

  private long credit = CREDIT_AT_START;

  /** The number of the oldest unanswered copy. It has been so since {@link #waitingSinceNanos}. */
  private long oldest = NONE;

  private long waitingSinceNanos;
  private boolean heardFrom;
  private boolean hadOutcome;
  private boolean ended;

  StreamPath(
      String address, Replicas replicas, ClientLoop loop, Events events, AdaptiveTimeout patience) {
    this.patience = patience;
    this.address = address;
    this.events = events;
    this.loop = loop;
    this.leaderCheck = replicas.leaderCheck();
    this.call =
        replicas
            .channelAfterFailure(address)
            .newCall(StoreGrpc.getCommitStreamMethod(), CallOptions.DEFAULT);
  }

  @Override
  public void start() {
    waitingSinceNanos = loop.nanoTime();
    call.start(new Replies(), new Metadata());
    call.request(2);
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public int capacity() {
    return ended || !call.isReady() || unansweredBytes >= UNANSWERED_BYTES_MAX
        ? 0
        : (int) Math.max(0, Math.min(credit, FRAME_TRANSACTIONS_MAX));
  }

  @Override
  public int inFlight() {
    return unanswered.size();
  }

  @Override
  public void send(List<PendingCommit> batch) {
    sentBeforeLastFrame = sent;
    long now = loop.nanoTime();
    CommitFrame frame = CommitMessages.frame(batch, now);
    for (PendingCommit commit : batch) {
      commit.sent(++sent, now);
      unansweredBytes += commit.encoded().size();
      unanswered.put(commit.tag(), commit);
    }
    credit -= batch.size();
    noteOldest();
    call.sendMessage(frame);
  }

  /**
   * Measures the wait of the oldest unanswered transaction. Outcomes come in log order, so one that
   * was skipped will never be answered, even while later ones are refused by the precheck.
   */
  @Override
  public boolean isStalled(Duration timeout, long nowNanos) {
    boolean isWaiting = oldest != NONE || capacity() == 0;
    return isWaiting && nowNanos - waitingSinceNanos >= timeout.toNanos();
  }

  private void noteOldest() {
    long first = unanswered.isEmpty() ? NONE : unanswered.values().iterator().next().lastCopy();
    if (first != oldest) {
      oldest = first;
      waitingSinceNanos = loop.nanoTime();
      if (first == NONE) {
        leaderCheck.forget(onReplaced);
      } else {
        leaderCheck.watch(address, onReplaced);
      }
    }
  }

  @Override
  public void abandon(String reason) {
    if (!ended) {
      call.cancel(reason, null);
      end(reason);
    }
  }

  private void onReplies(CommitReplyFrame frame) {
    if (ended) {
      return;
    }
    grant(frame);
    events.onHistory(frame.getHistory());
    if (oldest != NONE && hasOutcome(frame)) {
      patience.answered(waitingSinceNanos, loop.nanoTime());
    }
    for (Run run : frame.getRunsList()) {
      for (int i = 0; i < run.getCount(); i++) {
        PendingCommit commit = take(run.getFirstTag() + i);
        if (commit != null) {
          events.onOutcome(commit, OutcomeCodec.committedFirst(run.getFirstOrder() + i));
        }
      }
    }
    for (TaggedOutcome outcome : frame.getOutcomesList()) {
      // An unknown tag was answered before, so this reply is a duplicate.
      PendingCommit commit = take(outcome.getTag());
      if (commit != null) {
        if (outcome.hasPresent()) {
          commit.present(outcome.getPresent());
        }
        commit.evaluated(outcome.getOutcome().getEvaluated());
        events.onAnswer(this, commit, OutcomeCodec.answer(outcome));
      }
    }
    noteOldest();
    events.onAnswersEnd();
    call.request(1);
  }

  private @Nullable PendingCommit take(long tag) {
    PendingCommit commit = unanswered.remove(tag);
    unansweredBytes -= commit == null ? 0 : commit.encoded().size();
    return commit;
  }

  /** A redirect is no sign that the store has become fast again. */
  private static boolean hasOutcome(CommitReplyFrame frame) {
    return frame.getRunsCount() > 0
        || frame.getOutcomesList().stream().anyMatch(TaggedOutcome::hasOutcome);
  }

  private void grant(CommitReplyFrame frame) {
    hadOutcome |= frame.getOutcomesCount() > 0 || frame.getRunsCount() > 0;
    boolean isFirstGrant = !heardFrom && !hadOutcome;
    heardFrom = true;
    credit = isFirstGrant ? frame.getCredit() - unanswered.size() : credit + frame.getCredit();
  }

  /**
   * Handles a denied stream. The store denies it at its start or at a frame and processes nothing
   * after that, so the last frame had no effect. If the stream worked before, the frame is retried
   * on a new one, because the token may have been renewed. Denial of a new stream is final, unless
   * it asks for a renewal.
   */
  private void refused(Failure failure, String reason) {
    end(
        reason,
        hadOutcome || failure.needsRenewal()
            ? new CommitAnswer.Overloaded(reason, 0)
            : new CommitAnswer.Final(new Outcome.Invalid(reason)));
  }

  private void end(String reason) {
    end(reason, new CommitAnswer.Lost(reason));
  }

  private void leaveReplaced() {
    abandon("another replica leads");
  }

  private void end(String reason, CommitAnswer toLastFrame) {
    ended = true;
    leaderCheck.forget(onReplaced);
    List<PendingCommit> lost = new ArrayList<>(unanswered.values());
    lost.sort(Comparator.comparingLong(PendingCommit::tag));
    unanswered.clear();
    for (PendingCommit commit : lost) {
      boolean isLast = commit.lastCopy() > sentBeforeLastFrame;
      events.onAnswer(this, commit, isLast ? toLastFrame : new CommitAnswer.Lost(reason));
    }
    events.onEnd(this);
  }

  /** Replies arrive on the loop; a call that could not even start may end elsewhere. */
  private final class Replies extends ClientCall.Listener<CommitReplyFrame> {
    @Override
    public void onMessage(CommitReplyFrame frame) {
      loop.run(() -> onReplies(frame));
    }

    @Override
    public void onReady() {
      loop.run(events::onCapacity);
    }

    @Override
    public void onClose(Status status, @Nullable Metadata trailers) {
      loop.run(() -> {
        if (ended) {
          return;
        }
        RpcStatus cause = new RpcStatus(status, trailers);
        Failure failure = cause.failure(address);
        if (cause.isWrongStore()) {
          sentBeforeLastFrame = 0; // No frame was processed.
          end(cause.text(address), cause.commitAnswer(address));
        } else if (failure.isRefusal() || failure.needsRenewal()) {
          refused(failure, cause.text(address));
        } else {
          end("the stream ended: " + cause.text(address));
        }
      });
    }
  }
}
