package dev.ordinal.client.internal.lease;

import dev.ordinal.client.Lease;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.Failure;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RetryPolicy;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.wire.LeaseTimes;
import dev.ordinal.common.Backoff;
import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends the keep-alives of all leases of a client over one stream to the leader. One request is in
 * flight at a time, with all leases that are due. Confined to the event loop.
 */
public final class LeaseKeeper {
  /** The store's limit for one request. */
  private static final int REQUEST_MAX = 4096;

  /** The interval between checks while a lease is due. Short times to live shorten it. */
  private static final Duration LOOK_MAX = Duration.ofMillis(250);

  private static final Duration LOOK_MIN = Duration.ofMillis(10);

  private static final String CLOSED = "the client is closed";

  /** A timer that a new lease has replaced stays in the loop for this long at most. */
  private static final Duration SLEEP_MAX = Duration.ofSeconds(5);

  /** Checks per shortest time to live. */
  private static final int LOOKS_PER_TTL = 20;

  private static final int KEEP_ALIVES_PER_TTL = 3;

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Calls calls;
  private final int keepAlivesPerTtl;

  /** Only the loop changes it; other threads read it. */
  private final Map<Long, HeldLease> leases = new ConcurrentHashMap<>();

  /** The parts of denied requests that have yet to be sent again. */
  private final Deque<List<HeldLease>> halves = new ArrayDeque<>();

  private final Backoff backoff;
  private final AdaptiveTimeout patience;
  private Duration look = LOOK_MAX;

  /** When the next check runs; null: none is planned. */
  private @Nullable Long lookNanos;

  private boolean closed;
  private long notBeforeNanos;
  private @Nullable Stream stream;

  /** Why the store refused the last request; null after a success. */
  private @Nullable String refusal;

  public LeaseKeeper(ClientLoop loop, Replicas replicas, Calls calls) {
    this(loop, replicas, calls, KEEP_ALIVES_PER_TTL);
  }

  LeaseKeeper(ClientLoop loop, Replicas replicas, Calls calls, int keepAlivesPerTtl) {
    this.loop = loop;
    this.backoff = RetryPolicy.backoff(loop.host());
    this.notBeforeNanos = loop.nanoTime();
    this.replicas = replicas;
    this.calls = calls;
    this.patience = replicas.adaptive(() -> Replicas.ATTEMPT_TIMEOUT_MAX);
    this.keepAlivesPerTtl = keepAlivesPerTtl;
  }

  long nanoTime() {
    return loop.nanoTime();
  }

  int keepAlivesPerTtl() {
    return keepAlivesPerTtl;
  }

  /** Grants a lease. If the wait fails, a lease that is granted later is revoked. */
  public Lease grant(Duration ttl, boolean keptAlive) {
    loop.checkMayWait();
    CompletableFuture<Lease> granted = grantAsync(ttl, keptAlive);
    try {
      return calls.await(() -> granted);
    } catch (OrdinalException e) {
      granted.cancel(false);
      var _ = granted.thenAccept(Lease::close); // It may have come just before that.
      throw e;
    }
  }

  /** The same without waiting. */
  public CompletableFuture<Lease> grantAsync(Duration ttl, boolean keptAlive) {
    CompletableFuture<Lease> granted = calls.promise();
    var _ =
        ask(ttl, keptAlive)
            .whenComplete((lease, failure) -> {
              if (failure != null) {
                granted.completeExceptionally(Errors.of(failure));
              } else if (!granted.complete(lease)) {
                var _ = revoke(lease);
              }
            });
    return granted;
  }

  private CompletableFuture<HeldLease> ask(Duration ttl, boolean keptAlive) {
    long millis = LeaseTimes.checkedMillis(ttl);
    long id = loop.host().random().nextLong(1, Long.MAX_VALUE);
    long sentNanos = loop.nanoTime();
    LeaseGrantRequest request =
        LeaseGrantRequest.newBuilder().setLease(id).setTtlMillis(millis).build();
    return calls
        .call(LeaseGrpc.getGrantMethod(), request, Calls.Route.LEADER)
        .thenCompose(reply -> {
          HeldLease lease =
              new HeldLease(id, Duration.ofMillis(millis), keptAlive, sentNanos, this);
          loop.run(() -> keep(lease));
          if (keptAlive) {
            loop.transport().onKeptAlive(lease);
          }
          return lease.ready();
        });
  }

  /** The future for {@link Lease#lost}, which completes on the loop. */
  CompletableFuture<String> promise() {
    return loop.promise();
  }

  private void keep(HeldLease lease) {
    if (closed) {
      lease.lose(CLOSED);
      return;
    }
    leases.put(lease.id(), lease);
    Duration wish = lease.ttl().dividedBy(LOOKS_PER_TTL);
    if (wish.compareTo(look) < 0) {
      look = wish.compareTo(LOOK_MIN) < 0 ? LOOK_MIN : wish;
    }
    lookWithin(look);
  }

  private void lookWithin(Duration pause) {
    long due = loop.nanoTime() + pause.toNanos();
    if (lookNanos == null || due - lookNanos < 0) {
      lookNanos = due;
      loop.after(pause, () -> look(due));
    }
  }

  /** Without a request in flight, nothing happens until a lease is due or over. */
  private Duration pause() {
    if (!halves.isEmpty() || (stream != null && stream.isBusy())) {
      return look;
    }
    long now = loop.nanoTime();
    long left = SLEEP_MAX.toNanos();
    for (HeldLease lease : leases.values()) {
      left = Math.min(left, lease.nanosLeft(now));
    }
    return Duration.ofNanos(Math.max(left, look.toNanos()));
  }

  /** Revokes the lease. If it was held, this waits for the answer or the timeout. */
  void close(HeldLease lease) {
    boolean wasHeld = lease.isHeld();
    CompletableFuture<HeldLease> revoked = revoke(lease);
    if (wasHeld) {
      loop.linger(revoked);
    }
  }

  /** The future never fails: a lease that cannot be revoked expires. */
  private CompletableFuture<HeldLease> revoke(HeldLease lease) {
    lease.lose("closed");
    loop.run(() -> leases.remove(lease.id()));
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setLease(lease.id()).build();
    return calls
        .call(LeaseGrpc.getRevokeMethod(), request, Calls.Route.LEADER)
        .handle((reply, failure) -> lease);
  }

  /** The periodic check. It reschedules itself even after an exception, or leases would expire. */
  private void look(long due) {
    if (lookNanos == null || lookNanos != due) {
      return;
    }
    lookNanos = null;
    try {
      lookOnce();
    } finally {
      if (!leases.isEmpty()) {
        lookWithin(pause());
      } else if (stream != null) {
        stream.finish();
      }
    }
  }

  private void lookOnce() {
    long now = loop.nanoTime();
    for (HeldLease lease : List.copyOf(leases.values())) {
      if (lease.isOver(now)) {
        lose(lease, lease.whyOver() + (refusal == null ? "" : "; last refusal: " + refusal));
      }
    }
    Stream present = stream;
    if (present != null && present.isStalled(now)) {
      present.leave("no answer to keep-alives");
    }
    if (now - notBeforeNanos >= 0) {
      sendDue(now);
    }
  }

  private void sendDue(long now) {
    if (stream != null && stream.isBusy()) {
      return;
    }
    List<HeldLease> due = nextRequest(now);
    if (due.isEmpty()) {
      return;
    }
    if (stream == null || !stream.address.equals(replicas.leader())) {
      if (stream != null) {
        stream.finish();
      }
      stream = new Stream(replicas.leader());
    }
    stream.send(due, now);
  }

  /** A part of a denied request, or else all that are due. A denied lease goes last, and alone. */
  private List<HeldLease> nextRequest(long now) {
    while (!halves.isEmpty()) {
      List<HeldLease> half = halves.pop().stream().filter(HeldLease::isHeld).toList();
      if (!half.isEmpty()) {
        return half;
      }
    }
    List<HeldLease> due = leases.values().stream().filter(lease -> lease.isDue(now)).toList();
    if (due.stream().allMatch(HeldLease::isDenied)) {
      return due.isEmpty() ? due : List.of(due.get(0));
    }
    List<HeldLease> together = new ArrayList<>(due);
    leases.values().stream()
        .filter(lease -> lease.isHalfDue(now) && !lease.isDue(now))
        .forEach(together::add);
    return together.stream().filter(lease -> !lease.isDenied()).limit(REQUEST_MAX).toList();
  }

  private void lose(HeldLease lease, String why) {
    leases.remove(lease.id());
    lease.lose(why);
  }

  /** Marks all leases as lost. They expire in the store after their time to live. */
  public void close() {
    closed = true;
    endWithoutLoop();
    leases.clear();
    if (stream != null) {
      stream.finish();
    }
  }

  /** As {@link #close}, from any thread, for when a callback blocks the loop. */
  public void endWithoutLoop() {
    leases.values().forEach(lease -> lease.lose(CLOSED));
  }

  /** One keep-alive stream to one replica. It ignores replies after it has ended. */
  private final class Stream implements StreamObserver<KeepAliveReply> {
    private final String address;
    private final StreamObserver<KeepAliveRequest> requests;
    private final Runnable onReplaced = this::leaveReplaced;
    private List<HeldLease> asked = List.of();
    private long askedNanos;
    private boolean ended;

    Stream(String address) {
      this.address = address;
      this.requests =
          ClientCalls.asyncBidiStreamingCall(
              replicas
                  .channelAfterFailure(address)
                  .newCall(LeaseGrpc.getKeepAliveMethod(), CallOptions.DEFAULT),
              this);
    }

    boolean isBusy() {
      return !asked.isEmpty();
    }

    /** Independent of the read timeout, because a slow answer also renews the lease. */
    boolean isStalled(long now) {
      return isBusy() && now - askedNanos >= patience.at(now).toNanos();
    }

    void send(List<HeldLease> due, long now) {
      asked = due;
      askedNanos = now;
      KeepAliveRequest.Builder request = KeepAliveRequest.newBuilder();
      for (HeldLease lease : due) {
        lease.sent(now);
        request.addLeases(lease.id());
      }
      replicas.leaderCheck().watch(address, onReplaced);
      requests.onNext(request.build());
    }

    @Override
    public void onNext(KeepAliveReply reply) {
      loop.run(() -> answered(reply));
    }

    private void answered(KeepAliveReply reply) {
      if (ended) {
        return;
      }
      List<HeldLease> answered = asked;
      asked = List.of();
      replicas.leaderCheck().forget(onReplaced);
      patience.answered(askedNanos, loop.nanoTime());
      backoff.reset();
      refusal = null;
      Set<Long> over = new HashSet<>(reply.getEndedLeasesList());
      for (HeldLease lease : answered) {
        if (over.contains(lease.id())) {
          lose(lease, "it has ended in the store");
        } else {
          lease.acknowledged(askedNanos);
        }
      }
      sendDue(loop.nanoTime());
    }

    @Override
    public void onError(Throwable error) {
      RpcStatus status =
          new RpcStatus(Status.fromThrowable(error), Status.trailersFromThrowable(error));
      loop.run(() -> failed(status));
    }

    private void failed(RpcStatus status) {
      if (ended) {
        return;
      }
      Failure failure = status.failure(address);
      if (failure.isRefusal() || failure.needsRenewal()) {
        refusal = failure.cause().getMessage();
      }
      if (status.isDenied() && isBusy()) {
        denied();
        return;
      }
      String leader = failure.leader();
      if (failure.remedy() == Failure.Remedy.ASK_THE_LEADER
          && leader != null
          && !leader.equals(address)) {
        replicas.hinted(address, leader);
      } else if (failure.remedy() != Failure.Remedy.WAIT) {
        replicas.leaderFailed(address);
      }
      drop();
    }

    /**
     * The store denies a whole request for one lease in it, so the request is halved until that
     * lease is alone. There is no pause, because the other leases are due.
     */
    private void denied() {
      List<HeldLease> denied = asked;
      long now = loop.nanoTime();
      detach();
      if (denied.size() > 1) {
        halves.push(denied.subList(denied.size() / 2, denied.size()));
        halves.push(denied.subList(0, denied.size() / 2));
      } else if (denied.get(0).denied(now)) {
        lose(denied.get(0), "it cannot be kept alive: " + refusal);
      }
      if (halves.isEmpty()) {
        replicas.leaderFailed(address);
      }
      sendDue(now);
    }

    @Override
    public void onCompleted() {
      loop.run(() -> {
        if (!ended) {
          drop();
        }
      });
    }

    private void drop() {
      detach();
      notBeforeNanos = loop.nanoTime() + backoff.next().toNanos();
    }

    private void leaveReplaced() {
      leave("another replica leads");
    }

    private void detach() {
      ended = true;
      replicas.leaderCheck().forget(onReplaced);
      asked.forEach(HeldLease::unanswered);
      asked = List.of();
      if (this == stream) {
        stream = null;
      }
    }

    void leave(String why) {
      patience.failed(loop.nanoTime() - askedNanos);
      replicas.leaderFailed(address);
      drop();
      requests.onError(Status.CANCELLED.withDescription(why).asException());
    }

    void finish() {
      detach();
      requests.onCompleted();
    }
  }
}
