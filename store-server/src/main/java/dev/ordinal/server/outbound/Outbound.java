package dev.ordinal.server.outbound;

import dev.ordinal.server.memory.CountedPort;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.memory.MemoryLimits;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that is under way to the clients of one door. */
public final class Outbound implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Outbound.class);

  /** So long a client may leave an answer lying while others wait for the memory that it takes. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final long LOOKS_A_PATIENCE = 10;

  /** Between two lines of the log about clients that do not read. */
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** At a time on one connection; clients of gRPC keep to it, and send the next when one ends. */
  private static final int CALLS_MAX = 4_096;

  private static final Attributes.Key<ClientConnection> CONNECTION =
      Attributes.Key.create("client-connection");
  private static final Context.Key<Context.CancellableContext> CALL = Context.key("call");

  private final Load load = new Load();
  private final Set<CallFlow> passages = ConcurrentHashMap.newKeySet();
  private final ReplyScheduler turns = new ReplyScheduler();
  private final List<Runnable> waiting = new CopyOnWriteArrayList<>();
  private final AtomicLong givenUp = new AtomicLong();
  private final long patienceNanos;
  private final CountedPort port;

  /** Of {@code givenUp}, what the log says; for the timer, as is the next. */
  private long told;

  private long quietUntilNanos = System.nanoTime();
  private final Future<?> looking;

  /** With the limits of the small profile. */
  public Outbound(ScheduledExecutorService timer, Duration patience) {
    this(timer, patience, MemoryLimits.SMALL);
  }

  /**
   * @param timer for looks that do not block
   */
  public Outbound(ScheduledExecutorService timer, Duration patience, MemoryLimits limits) {
    this.port = new CountedPort(limits);
    this.patienceNanos = patience.toNanos();
    long everyNanos = patienceNanos / LOOKS_A_PATIENCE;
    this.looking =
        timer.scheduleWithFixedDelay(
            () -> look(System.nanoTime()), everyNanos, everyNanos, TimeUnit.NANOSECONDS);
  }

  /** Lets everything that {@code door} sends pass here. */
  public void guard(NettyServerBuilder door) {
    port.guard(door);
    door.maxConcurrentCallsPerConnection(CALLS_MAX)
        .addTransportFilter(new ConnectionFilter())
        .addStreamTracerFactory(new Calls())
        .intercept(new Way());
  }

  /** The memory that the connections hold. */
  public Ledger memory() {
    return port.ledger();
  }

  /** For answers that are made when there is room for them. */
  public ReplyScheduler turns() {
    return turns;
  }

  /** {@code again} is run when there is room for what {@link CallFlow#isOpen} had none for. */
  public void whenRoom(Runnable again) {
    waiting.add(again);
  }

  /** Under way to clients at this moment. */
  public long bytes() {
    return load.bytes();
  }

  /** Calls that were ended because their clients did not read while others waited. */
  public long givenUp() {
    return givenUp.get();
  }

  boolean hasRoom(TrafficClass cargo) {
    return load.isBelow(cargo.bytesMax());
  }

  void begins(CallFlow passage) {
    passages.add(passage);
  }

  void ends(CallFlow passage) {
    passages.remove(passage);
  }

  void comes(long bytes) {
    load.comes(bytes);
  }

  /**
   * @param awaited whether somebody waits for the call itself
   */
  void leaves(ClientConnection connection, long bytes, boolean awaited) {
    boolean all = load.leaves(bytes);
    boolean own = connection.leaves(bytes);
    if (all || own || awaited) {
      turns.lookAgain();
      waiting.forEach(Runnable::run);
    }
  }

  /**
   * Ends what has been lying for too long and takes most of the room that somebody waits for: a
   * slow reader of short messages is not worth it.
   */
  void look(long nowNanos) {
    List<CallFlow> unread =
        passages.stream()
            .filter(each -> load.isAwaited() || each.connection().isAwaited())
            .filter(each -> each.isUnread(nowNanos, patienceNanos))
            .toList();
    long most = unread.stream().mapToLong(CallFlow::bytes).max().orElse(0);
    long ended =
        unread.stream().filter(each -> each.bytes() > most / 2).filter(CallFlow::giveUp).count();
    givenUp.addAndGet(ended);
    tell(nowNanos);
  }

  private void tell(long nowNanos) {
    long calls = givenUp.get() - told;
    if (calls > 0 && nowNanos - quietUntilNanos >= 0) {
      told += calls;
      quietUntilNanos = nowNanos + QUIET_NANOS;
      LOG.atWarn()
          .addKeyValue("calls", calls)
          .log("ended calls whose clients did not read their answers, while others waited");
    }
  }

  @Override
  public void close() {
    looking.cancel(false);
    turns.close();
  }

  /** Knows each connection from its first call to its last. */
  private final class ConnectionFilter extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes attributes) {
      ClientConnection connection = new ClientConnection(port.account(attributes));
      return attributes.toBuilder().set(CONNECTION, connection).build();
    }
  }

  /** Makes each call one that can be ended from here. */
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

  /** Gives each call its passage. */
  private final class Way implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      CallFlow passage =
          new CallFlow(
              Outbound.this,
              Objects.requireNonNull(call.getAttributes().get(CONNECTION)),
              CALL.get(),
              call.getMethodDescriptor().getType().clientSendsOneMessage());
      return OutboundCall.start(call, passage, headers, next);
    }
  }
}
