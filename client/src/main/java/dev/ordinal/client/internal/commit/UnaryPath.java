package dev.ordinal.client.internal.commit;

import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.CommitAnswer;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends each transaction as a unary call. */
final class UnaryPath implements CommitPath {
  private static final int UNANSWERED_MAX = Session.WINDOW;

  private final String address;
  private final Replicas replicas;
  private final ClientLoop loop;
  private final Events events;
  private final AdaptiveTimeout patience;
  private final Map<PendingCommit, ClientCall<CommitRequest, CommitReply>> unanswered =
      new LinkedHashMap<>();

  UnaryPath(
      String address, Replicas replicas, ClientLoop loop, Events events, AdaptiveTimeout patience) {
    this.patience = patience;
    this.address = address;
    this.replicas = replicas;
    this.loop = loop;
    this.events = events;
  }

  @Override
  public String address() {
    return address;
  }

  /** Does nothing: each call connects on demand. */
  @Override
  public void start() {}

  @Override
  public int capacity() {
    return UNANSWERED_MAX - unanswered.size();
  }

  @Override
  public int inFlight() {
    return unanswered.size();
  }

  @Override
  public void send(List<PendingCommit> batch) {
    ManagedChannel channel = replicas.channelAfterFailure(address);
    Duration timeout = patience.at(loop.nanoTime());
    for (PendingCommit commit : batch) {
      ClientCall<CommitRequest, CommitReply> call =
          channel.newCall(
              StoreGrpc.getCommitMethod(), loop.deadline(commit.attemptTimeout(timeout)));
      commit.sent(0, loop.nanoTime());
      unanswered.put(commit, call);
      Runnable leave = () -> call.cancel("another replica leads", null);
      replicas.leaderCheck().watch(address, leave);
      call.start(new Reply(commit, leave), new Metadata());
      call.request(2);
      call.sendMessage(CommitMessages.request(commit));
      call.halfClose();
    }
  }

  /** Never: each call has a deadline of its own. */
  @Override
  public boolean isStalled(Duration timeout, long nowNanos) {
    return false;
  }

  @Override
  public void abandon(String reason) {
    Map<PendingCommit, ClientCall<CommitRequest, CommitReply>> lost =
        new LinkedHashMap<>(unanswered);
    unanswered.clear();
    lost.forEach((commit, call) -> {
      call.cancel(reason, null);
      events.onAnswer(this, commit, new CommitAnswer.Lost(reason));
    });
    events.onEnd(this);
  }

  private void answer(PendingCommit commit, CommitAnswer answer) {
    if (unanswered.remove(commit) != null) {
      events.onAnswer(this, commit, answer);
      events.onAnswersEnd();
    }
  }

  /** The reply to one transaction. */
  private final class Reply extends ClientCall.Listener<CommitReply> {
    private final PendingCommit commit;
    private final Runnable leave;
    private final long sentNanos = loop.nanoTime();
    private @Nullable CommitReply reply;

    Reply(PendingCommit commit, Runnable leave) {
      this.commit = commit;
      this.leave = leave;
    }

    @Override
    public void onMessage(CommitReply message) {
      reply = message;
      commit.evaluated(message.getEvaluated());
    }

    @Override
    public void onClose(Status status, @Nullable Metadata trailers) {
      CommitAnswer answer =
          status.isOk() && reply != null
              ? new CommitAnswer.Final(OutcomeCodec.outcome(reply))
              : new RpcStatus(status, trailers).commitAnswer(address);
      loop.run(() -> {
        replicas.leaderCheck().forget(leave);
        if (answer instanceof CommitAnswer.Final) {
          patience.answered(sentNanos, loop.nanoTime());
        } else if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
          patience.failed(loop.nanoTime() - sentNanos);
        } else if (answer instanceof CommitAnswer.Overloaded) {
          commit.overloaded();
        }
        answer(commit, answer);
      });
    }
  }
}
