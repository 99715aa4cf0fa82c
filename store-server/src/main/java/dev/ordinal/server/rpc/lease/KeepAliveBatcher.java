package dev.ordinal.server.rpc.lease;

import com.google.common.collect.Iterables;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Limits;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Batches the keep-alives of all streams into log commands. While one command is in flight, the
 * next one collects requests, so batches grow with the load. A stream has one request in flight, so
 * the queue is bounded by the number of streams.
 */
public final class KeepAliveBatcher {
  private final StoreApi store;
  private final LeaderHints leaders;
  private final Authorizer access;
  private final Queue<Request> waiting = new ArrayDeque<>();
  private boolean proposed;

  private record Request(KeepAliveRequest request, Connection from) {
    private int count() {
      return request.getLeasesCount() + request.getSessionsCount();
    }
  }

  public KeepAliveBatcher(StoreApi store, LeaderHints leaders, Authorizer access) {
    this.store = store;
    this.access = access;
    this.leaders = leaders;
  }

  public StreamObserver<KeepAliveRequest> open(StreamObserver<KeepAliveReply> replies) {
    return new Connection(Replies.ignoringCancellation(replies));
  }

  private void enqueue(Request pending) {
    synchronized (waiting) {
      waiting.add(pending);
    }
    proposeNext();
  }

  private void proposeNext() {
    List<Request> batch;
    synchronized (waiting) {
      if (proposed || waiting.isEmpty()) {
        return;
      }
      proposed = true;
      batch = cut();
    }
    List<Long> leases = new ArrayList<>();
    List<Long> sessions = new ArrayList<>();
    for (Request pending : batch) {
      leases.addAll(pending.request().getLeasesList());
      sessions.addAll(pending.request().getSessionsList());
    }
    Command.KeepAlive command = new Command.KeepAlive(leases, sessions);
    store.submitInternal(command, outcome -> decided(batch, outcome), why -> refused(batch, why));
  }

  private List<Request> cut() {
    List<Request> batch = new ArrayList<>();
    int count = 0;
    while (!waiting.isEmpty() && count + waiting.element().count() <= Limits.KEPT_ALIVE_MAX) {
      count += waiting.element().count();
      batch.add(waiting.remove());
    }
    return batch;
  }

  private void answered() {
    synchronized (waiting) {
      proposed = false;
    }
    proposeNext();
  }

  /** Tells each client which of its leases and sessions have ended. */
  private void decided(List<Request> batch, Outcome outcome) {
    if (!(outcome instanceof Outcome.KeptAlive(List<Long> leases, List<Long> sessions))) {
      throw new IllegalStateException("not the outcome of a keep-alive: " + outcome);
    }
    Set<Long> endedLeases = new HashSet<>(leases);
    Set<Long> endedSessions = new HashSet<>(sessions);
    for (Request pending : batch) {
      KeepAliveRequest request = pending.request();
      pending.from.reply(
          KeepAliveReply.newBuilder()
              .addAllEndedLeases(Iterables.filter(request.getLeasesList(), endedLeases::contains))
              .addAllEndedSessions(
                  Iterables.filter(request.getSessionsList(), endedSessions::contains))
              .build());
    }
    answered();
  }

  private void refused(List<Request> batch, RequestAnswer verdict) {
    batch.forEach(pending -> pending.from.end(Errors.of(verdict, Origin.NONE, leaders)));
    answered();
  }

  /** One client's stream. */
  private final class Connection implements StreamObserver<KeepAliveRequest> {
    private final ServerCallStreamObserver<KeepAliveReply> replies;
    private final @Nullable AuthorizedCall caller = CurrentCall.caller();
    private boolean unanswered;
    private boolean halfClosed;
    private boolean ended;

    Connection(ServerCallStreamObserver<KeepAliveReply> replies) {
      this.replies = replies;
      replies.disableAutoRequest();
      replies.request(1);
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
      enqueue(new Request(request, this));
    }

    private synchronized void reply(KeepAliveReply reply) {
      unanswered = false;
      if (ended) {
        return;
      }
      replies.onNext(reply);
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
}
