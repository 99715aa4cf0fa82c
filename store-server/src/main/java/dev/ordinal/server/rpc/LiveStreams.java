package dev.ordinal.server.rpc;

import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.store.v1.Heartbeat;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.health.Stall;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the streams that wait for new commits from falling silent. A stalled replica ends and
 * refuses them. Any other sends heartbeats, so that a client can tell an idle store from a frozen
 * replica.
 *
 * <p>The streams of commits and keep-alives are not among them: their clients time each request,
 * and a stalled follower can still name the leader.
 */
public final class LiveStreams implements ServerInterceptor {
  private static final Set<String> METHODS =
      Set.of(
          StoreGrpc.getSubscribeMethod().getFullMethodName(),
          BackupGrpc.getFollowMethod().getFullMethodName());

  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final SubscribeReply HEARTBEAT =
      SubscribeReply.newBuilder().setHeartbeat(Heartbeat.getDefaultInstance()).build();

  private final Supplier<@Nullable Stall> stall;
  private final LongSupplier appliedOrder;
  private final Set<LiveCall<?, ?>> open = ConcurrentHashMap.newKeySet();

  public LiveStreams(Supplier<@Nullable Stall> stall, LongSupplier appliedOrder) {
    this.stall = stall;
    this.appliedOrder = appliedOrder;
  }

  /** Ends the streams, or sends the heartbeats that are due. It never blocks. */
  public void poll(long nowNanos) {
    Stall present = stall.get();
    for (LiveCall<?, ?> call : open) {
      if (!call.endIfStalled(present)) {
        call.beat(nowNanos);
      }
    }
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!METHODS.contains(call.getMethodDescriptor().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    LiveCall<Q, A> live = new LiveCall<>(new RefusableCall<>(call));
    return new Listener<>(live, next.startCall(live, headers));
  }

  /** A call on which both its service and the poll may send. */
  private final class LiveCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private final RefusableCall<Q, A> call;

    /** The default instance for a call that is no subscription. Set before the call is polled. */
    private SubscribeRequest request = SubscribeRequest.getDefaultInstance();

    private long sentNanos = System.nanoTime();
    private boolean hasHeaders;
    private boolean isClosed;

    LiveCall(RefusableCall<Q, A> call) {
      super(call);
      this.call = call;
    }

    /** A range of records that this replica has applied is complete without any progress. */
    boolean endIfStalled(@Nullable Stall present) {
      long through = request.getThroughOrder();
      if (present == null
          || request.getAllowStale()
          || (through != 0 && through <= appliedOrder.getAsLong())) {
        return false;
      }
      call.refuse(Errors.stalled(present.why()));
      open.remove(this);
      return true;
    }

    @SuppressWarnings("unchecked") // only a subscription asks for heartbeats
    synchronized void beat(long nowNanos) {
      boolean isDue = request.getHeartbeats() && nowNanos - sentNanos >= HEARTBEAT_NANOS;
      if (isDue && !isClosed && call.isReady()) {
        sendHeaders(new Metadata());
        sendMessage((A) HEARTBEAT);
      }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!hasHeaders) {
        hasHeaders = true;
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(A message) {
      sentNanos = System.nanoTime();
      super.sendMessage(message);
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      isClosed = true;
      super.close(status, trailers);
    }
  }

  private final class Listener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final LiveCall<Q, ?> live;

    Listener(LiveCall<Q, ?> live, ServerCall.Listener<Q> service) {
      super(service);
      this.live = live;
    }

    @Override
    public void onMessage(Q request) {
      if (request instanceof SubscribeRequest subscription) {
        live.request = subscription;
      }
      super.onMessage(request);
    }

    /** The service begins here. A call that it has refused is closed, and gets no heartbeat. */
    @Override
    public void onHalfClose() {
      if (!live.endIfStalled(stall.get())) {
        super.onHalfClose();
        open.add(live);
      }
    }

    @Override
    public void onCancel() {
      open.remove(live);
      super.onCancel();
    }

    /** The service sees a refused call as cancelled. */
    @Override
    public void onComplete() {
      open.remove(live);
      if (live.call.isRefused()) {
        super.onCancel();
      } else {
        super.onComplete();
      }
    }
  }
}
