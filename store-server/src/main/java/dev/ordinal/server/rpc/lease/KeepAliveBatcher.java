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
 * Signs of life of all streams, gathered into commands: while one is decided, the next one gathers,
 * so a command carries few under little load and thousands under much. A stream has one request
 * unanswered at a time, so what gathers is bounded by the number of streams.
 */
public final class KeepAliveBatcher {
  private final StoreApi store;
  private final LeaderHints leaders;
  private final Authorizer access;
  private final Queue<Asked> waiting = new ArrayDeque<>();
  private boolean proposed;

  private record Asked(KeepAliveRequest request, Connection from) {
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
    return new Connection(Replies.forgiving(replies));
  }

  private void ask(Asked asked) {
    synchronized (waiting) {
      waiting.add(asked);
    }
    proposeNext();
  }

  private void proposeNext() {
    List<Asked> batch;
    synchronized (waiting) {
      if (proposed || waiting.isEmpty()) {
        return;
      }
      proposed = true;
      batch = cut();
    }
    List<Long> leases = new ArrayList<>();
    List<Long> sessions = new ArrayList<>();
    for (Asked asked : batch) {
      leases.addAll(asked.request().getLeasesList());
      sessions.addAll(asked.request().getSessionsList());
    }
    Command.KeepAlive command = new Command.KeepAlive(leases, sessions);
    store.submitInternal(command, outcome -> decided(batch, outcome), why -> refused(batch, why));
  }

  private List<Asked> cut() {
    List<Asked> batch = new ArrayList<>();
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

  /** Each is told which of its own have ended. */
  private void decided(List<Asked> batch, Outcome outcome) {
    if (!(outcome instanceof Outcome.KeptAlive(List<Long> leases, List<Long> sessions))) {
      throw new IllegalStateException("not an answer to signs of life: " + outcome);
    }
    Set<Long> endedLeases = new HashSet<>(leases);
    Set<Long> endedSessions = new HashSet<>(sessions);
    for (Asked asked : batch) {
      KeepAliveRequest request = asked.request();
      asked.from.reply(
          KeepAliveReply.newBuilder()
              .addAllEndedLeases(Iterables.filter(request.getLeasesList(), endedLeases::contains))
              .addAllEndedSessions(
                  Iterables.filter(request.getSessionsList(), endedSessions::contains))
              .build());
    }
    answered();
  }

  private void refused(List<Asked> batch, RequestAnswer verdict) {
    batch.forEach(asked -> asked.from.end(Errors.of(verdict, Origin.NONE, leaders)));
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
      ask(new Asked(request, this));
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
