package dev.ordinal.server.outbound;

import dev.ordinal.server.memory.CountedPort;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.memory.MemoryLimits;
import dev.ordinal.server.net.SharedPort;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backpressure for replies: bounds the bytes in flight to all clients of a replica. */
public final class Outbound implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Outbound.class);

  /** How long a client may leave a reply unread while others wait for its memory. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final long POLLS_PER_TIMEOUT = 10;

  /** The shortest interval between two log lines about slow clients. */
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The limit of concurrent HTTP/2 streams on one connection. gRPC clients queue further calls. */
  private static final int CALLS_MAX = 4_096;

  private static final Attributes.Key<ClientConnection> CONNECTION =
      Attributes.Key.create("client-connection");
  private static final Context.Key<Context.CancellableContext> CALL = Context.key("call");

  private final InFlightBytes load = new InFlightBytes();
  private final Set<CallFlow> flows = ConcurrentHashMap.newKeySet();
  private final ReplyScheduler scheduler = new ReplyScheduler();
  private final List<Runnable> waiting = new CopyOnWriteArrayList<>();
  private final AtomicLong cancelledCalls = new AtomicLong();
  private final long patienceNanos;
  private final long workingBytesMax;
  private final CountedPort port;

  /** How many of {@code cancelledCalls} are logged. This and the next field belong to the timer. */
  private long loggedCalls;

  private long quietUntilNanos = System.nanoTime();
  private final Future<?> polling;

  /** With the limits of the small profile. */
  public Outbound(ScheduledExecutorService timer, Duration patience) {
    this(timer, patience, MemoryLimits.SMALL);
  }

  /**
   * Starts the periodic check for slow clients.
   *
   * @param timer runs that check, which does not block
   */
  public Outbound(ScheduledExecutorService timer, Duration patience, MemoryLimits limits) {
    this.port = new CountedPort(limits);
    this.workingBytesMax =
        Math.min(
            limits.unsentBytesMax() - TrafficClass.PAGE.bytesMax(), limits.heapBytesMax() / 4 * 3);
    this.patienceNanos = patience.toNanos();
    long everyNanos = patienceNanos / POLLS_PER_TIMEOUT;
    this.polling =
        timer.scheduleWithFixedDelay(
            () -> poll(System.nanoTime()), everyNanos, everyNanos, TimeUnit.NANOSECONDS);
  }

  /** Installs the flow control on {@code server}. */
  public void guard(NettyServerBuilder server) {
    port.guard(server);
    server
        .maxConcurrentCallsPerConnection(CALLS_MAX)
        .addTransportFilter(new ConnectionFilter())
        .addStreamTracerFactory(new Calls())
        .intercept(new FlowInterceptor());
  }

  /** Attaches the flow control to a connection of a guarded port. gRPC does this for its own. */
  public Attributes connected(Attributes attributes) {
    ClientConnection connection = new ClientConnection(port.account(attributes));
    return attributes.toBuilder().set(CONNECTION, connection).build();
  }

  /** Reports the number of open calls on a connection that does not use HTTP/2. */
  public void setCalls(Attributes connection, int count) {
    Objects.requireNonNull(connection.get(CONNECTION)).account().setCalls(count);
  }

  /**
   * Starts a call with flow control. gRPC does this for its own.
   *
   * @param context is cancelled if the client does not read
   */
  public <Q, A> ServerCall.Listener<Q> startCall(
      ServerCall<Q, A> call,
      Context.CancellableContext context,
      Metadata headers,
      ServerCallHandler<Q, A> next) {
    CallFlow flow =
        new CallFlow(
            this,
            Objects.requireNonNull(call.getAttributes().get(CONNECTION)),
            context,
            call.getMethodDescriptor().getType().clientSendsOneMessage(),
            pieceWriter(call));
    return OutboundCall.start(call, flow, headers, next);
  }

  private static @Nullable PieceWriter pieceWriter(ServerCall<?, ?> call) {
    if (call instanceof PieceWriter own) {
      return own;
    }
    SharedPort.Http2 connection = call.getAttributes().get(SharedPort.HTTP2);
    return connection == null ? null : new GrpcPieces(connection);
  }

  /** The heap that one call may fill while it builds its reply. */
  public long workingBytesMax() {
    return workingBytesMax;
  }

  /** The memory that the connections hold. */
  public Ledger memory() {
    return port.ledger();
  }

  /** The scheduler for replies that are built only when there is capacity. */
  public ReplyScheduler scheduler() {
    return scheduler;
  }

  /** Registers {@code again}, which runs when {@link CallFlow#isOpen} may have become true. */
  public void whenRoom(Runnable again) {
    waiting.add(again);
  }

  /** The bytes in flight to clients. */
  public long bytes() {
    return load.bytes();
  }

  /** How many calls were cancelled because their clients stopped reading while others waited. */
  public long cancelledCalls() {
    return cancelledCalls.get();
  }

  boolean hasRoom(TrafficClass traffic) {
    return load.isBelow(traffic.bytesMax());
  }

  void begins(CallFlow flow) {
    flows.add(flow);
  }

  void ends(CallFlow flow) {
    flows.remove(flow);
  }

  void add(long bytes) {
    load.add(bytes);
  }

  /**
   * Releases written bytes, and wakes waiting senders.
   *
   * @param awaited whether a sender waits for the call itself
   */
  void release(ClientConnection connection, long bytes, boolean awaited) {
    boolean all = load.release(bytes);
    boolean own = connection.release(bytes);
    if (all || own || awaited) {
      scheduler.wakeWorkers();
      waiting.forEach(Runnable::run);
    }
  }

  /**
   * Cancels the stalled calls that hold the most of the memory that others wait for. Slow readers
   * of short messages are spared.
   */
  void poll(long nowNanos) {
    List<CallFlow> unread =
        flows.stream()
            .filter(each -> load.isAwaited() || each.connection().isAwaited())
            .filter(each -> each.isUnread(nowNanos, patienceNanos))
            .toList();
    long most = unread.stream().mapToLong(CallFlow::bytes).max().orElse(0);
    long ended =
        unread.stream().filter(each -> each.bytes() > most / 2).filter(CallFlow::giveUp).count();
    cancelledCalls.addAndGet(ended);
    logSlowClients(nowNanos);
  }

  private void logSlowClients(long nowNanos) {
    long calls = cancelledCalls.get() - loggedCalls;
    if (calls > 0 && nowNanos - quietUntilNanos >= 0) {
      loggedCalls += calls;
      quietUntilNanos = nowNanos + QUIET_NANOS;
      LOG.atWarn()
          .addKeyValue("calls", calls)
          .log("cancelled calls of slow clients, whose unread replies blocked other clients");
    }
  }

  @Override
  public void close() {
    polling.cancel(false);
    scheduler.close();
  }

  /** Attaches a {@link ClientConnection} to each transport. */
  private final class ConnectionFilter extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes attributes) {
      return connected(attributes);
    }
  }

  /** Makes each call cancellable by the server. */
  private static final class Calls extends ServerStreamTracer.Factory {
    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
      return new ServerStreamTracer() {
        @Override
        public Context filterContext(Context context) {
          Context.CancellableContext call = context.withCancellation();
          return call.withValue(CALL, call);
        }
      };
    }
  }

  /** Attaches a {@link CallFlow} to each call. */
  private final class FlowInterceptor implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      return startCall(call, CALL.get(), headers, next);
    }
  }
}
