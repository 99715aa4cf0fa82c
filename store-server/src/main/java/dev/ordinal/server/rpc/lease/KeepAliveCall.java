package dev.ordinal.server.rpc.lease;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.Replies;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The method {@code KeepAlive}: one client's stream, with one request in flight. */
public final class KeepAliveCall implements StreamObserver<KeepAliveRequest> {
  private final StoreApi store;
  private final LeaderHints leaders;
  private final Authorizer access;
  private final ServerCallStreamObserver<KeepAliveReply> replies;
  private final @Nullable AuthorizedCall caller = CurrentCall.caller();
  private boolean unanswered;
  private boolean halfClosed;
  private boolean ended;

  /** Must be created on the thread that receives the call. */
  public KeepAliveCall(
      StoreApi store,
      LeaderHints leaders,
      Authorizer access,
      StreamObserver<KeepAliveReply> replies) {
    this.store = store;
    this.leaders = leaders;
    this.access = access;
    this.replies = Replies.ignoringCancellation(replies);
    this.replies.disableAutoRequest();
    this.replies.request(1);
  }

  @Override
  public void onNext(KeepAliveRequest request) {
    try {
      access.requireLeases(caller, request.getLeasesList());
      for (long session : request.getSessionsList()) {
        access.requireSession(caller, session);
      }
    } catch (RequestFailure e) {
      end(e);
      return;
    }
    synchronized (this) {
      unanswered = true;
    }
    store.submitInternal(
        new Command.KeepAlive(request.getLeasesList(), request.getSessionsList()),
        this::reply,
        why -> end(Errors.of(why, Origin.NONE, leaders)));
  }

  private synchronized void reply(Outcome outcome) {
    if (!(outcome instanceof Outcome.KeptAlive(List<Long> leases, List<Long> sessions))) {
      throw new IllegalStateException("not the outcome of a keep-alive: " + outcome);
    }
    unanswered = false;
    if (ended) {
      return;
    }
    replies.onNext(
        KeepAliveReply.newBuilder()
            .addAllEndedLeases(leases)
            .addAllEndedSessions(sessions)
            .build());
    if (halfClosed) {
      onCompleted();
    } else {
      replies.request(1);
    }
  }

  private synchronized void end(RequestFailure error) {
    if (!ended) {
      ended = true;
      replies.onError(Replies.toGrpc(error));
    }
  }

  @Override
  public synchronized void onError(Throwable cause) {
    ended = true;
  }

  @Override
  public synchronized void onCompleted() {
    halfClosed = true;
    if (!unanswered && !ended) {
      ended = true;
      replies.onCompleted();
    }
  }
}
