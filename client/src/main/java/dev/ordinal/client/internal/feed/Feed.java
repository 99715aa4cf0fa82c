package dev.ordinal.client.internal.feed;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.Failure;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.call.SlowestAnswer;
import dev.ordinal.client.internal.loop.Callbacks;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.common.Backoff;
import dev.ordinal.proto.store.v1.Retained;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one subscription open, failing over between replicas, and passes its messages to a {@link
 * Follower} on one thread. It leaves a replica that ends the stream, or that falls silent.
 */
public final class Feed {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

  /** The retry interval while access is denied. It is long because each denial is audited. */
  private static final Duration REFUSED_PAUSE = Duration.ofSeconds(5);

  private static final long MOVE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

  /** A stream that ends sooner has not ended an outage, even if it has brought its first state. */
  private static final long SERVED_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(900);

  private static final Duration PAUSE_MIN = Duration.ofMillis(10);

  /**
   * Longer than for calls: all streams retry while the replicas need their time for an election.
   */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

  private static final Duration OVERLOAD_PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration OVERLOAD_PAUSE_MAX = Duration.ofSeconds(5);

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Follower follower;
  private final SerialExecutor thread;
  private final Backoff backoff;
  private final Backoff overloadBackoff;
  private final Callbacks callbacks;
  private final Outage outage;
  private final AdaptiveTimeout patience =
      new AdaptiveTimeout(() -> Replicas.ATTEMPT_TIMEOUT_MAX, new SlowestAnswer());
  private volatile boolean closed;
  private long movedNanos;
  private String movedTo = "";
  private @Nullable Delivery delivery;

  /** Attempts in a row that got no connection in time. */
  private int unconnected;

  /** Refusals since the last message. */
  private long refusals;

  /** The attempt that follows the last refusal. */
  private @Nullable Future<?> afterRefusal;

  /** Closing the feed shuts {@code thread} down. */
  public Feed(ClientLoop loop, Replicas replicas, SerialExecutor thread, Follower follower) {
    this.loop = loop;
    this.backoff = new Backoff(PAUSE_MIN, PAUSE_MAX, loop.host().random());
    this.movedNanos = loop.nanoTime() - MOVE_NANOS_MIN;
    this.replicas = replicas;
    this.follower = follower;
    this.thread = thread;
    this.callbacks = new Callbacks(loop.transport());
    this.overloadBackoff =
        new Backoff(OVERLOAD_PAUSE_MIN, OVERLOAD_PAUSE_MAX, loop.host().random());
    Duration period =
        Collections.max(List.of(replicas.settings().readTimeout(), Replicas.ATTEMPT_TIMEOUT_MAX));
    this.outage = new Outage(thread, period, follower::onUnavailable);
  }

  /** A mirror, a watch or a subscription. Its messages come on the feed's thread. */
  public interface Follower {
    void start();

    void close();

    /** The request to send, at the start and after each interruption. */
    SubscribeRequest next();

    void accept(FeedMessage message) throws StreamGapException;

    /** The stream has a gap or cannot resume. The follower must change its request or close. */
    void onGap(OrdinalException cause);

    /** The subscription is denied or invalid. The feed keeps retrying unless it is closed. */
    void onRefused(OrdinalException cause);

    /** No replica has served the subscription for a while. The feed keeps retrying. */
    void onUnavailable(OrdinalException cause);
  }

  public void start() {
    run(this::connect);
  }

  /** Whether this is the feed's thread, which must not wait for the feed. */
  public boolean inFeed() {
    return thread.isCurrent();
  }

  /** Runs a task on the feed's thread; not at all once it is closed. */
  public boolean run(Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** An executor that drops tasks after close instead of throwing. */
  private void runOrDrop(Runnable task) {
    if (!run(task)) {
      LOG.atTrace().log("dropped after close");
    }
  }

  /**
   * Continues at the presumed leader, if the subscription runs elsewhere. After an interruption it
   * goes back to any replica. Checks at most once a second. On the feed's thread.
   */
  public void moveToLeader() {
    long now = loop.nanoTime();
    if (now - movedNanos >= MOVE_NANOS_MIN) {
      movedNanos = now;
      loop.run(() -> {
        String leader = replicas.leader();
        run(() -> moveTo(leader));
      });
    }
  }

  /** Continues at {@code address}, if the subscription runs elsewhere. On the feed's thread. */
  private void moveTo(String address) {
    Delivery present = delivery;
    if (present != null && !present.ended && !present.address.equals(address)) {
      present.cancel();
      connectTo(() -> address);
    }
  }

  /**
   * Continues on the client's present connection to {@code address}, if the subscription uses
   * another. Returns false, and does nothing, between two attempts to subscribe, and within a
   * second of a move to the same address. Only for a feed whose thread is the event loop.
   */
  public boolean shareConnectionTo(String address) {
    Delivery present = delivery;
    if (present == null || present.ended) {
      return false;
    }
    if (present.channel.equals(replicas.channel(address))) {
      return true;
    }
    long now = loop.nanoTime();
    if (address.equals(movedTo) && now - movedNanos < MOVE_NANOS_MIN) {
      return false;
    }
    movedTo = address;
    movedNanos = now;
    present.cancel();
    connectTo(() -> address);
    return true;
  }

  private void connect() {
    connectTo(replicas::reader);
  }

  /** Calls {@code replica} on the event loop. */
  private void connectTo(Supplier<String> replica) {
    SubscribeRequest request =
        follower.next().toBuilder().setHeartbeats(true).setAllowStale(allowsStale()).build();
    loop.run(() -> {
      String address = replica.get();
      try {
        ManagedChannel channel = replicas.channelAfterFailure(address);
        Duration timeout = replicas.unconnected(replicas.readAttemptTimeout());
        run(() -> subscribe(address, channel, timeout, request));
      } catch (RuntimeException e) {
        LOG.atWarn().addKeyValue("replica", address).setCause(e).log("cannot connect");
        run(() -> failOver(address, Errors.of(e)));
      }
    });
  }

  private boolean allowsStale() {
    return replicas.settings().wire().allowsStaleStreams();
  }

  private void subscribe(
      String address, ManagedChannel channel, Duration timeout, SubscribeRequest request) {
    if (closed) {
      return;
    }
    ClientCall<SubscribeRequest, FeedMessage> call =
        channel.newCall(FeedMessage.SUBSCRIBE, CallOptions.DEFAULT.withExecutor(this::runOrDrop));
    Delivery started = new Delivery(address, channel, call, new HistoryId(request.getHistory()));
    delivery = started;
    call.start(started, new Metadata());
    call.request(started.asked);
    call.sendMessage(request);
    call.halfClose();
    Duration limit = Backoff.ceiling(timeout, patience.at(loop.nanoTime()), unconnected + 1);
    var _ = thread.schedule(limit, () -> leaveIfUnconnected(started));
    if (loop.transport().needsHeartbeats()) {
      started.silence.start();
    }
  }

  /**
   * A replica that is not even connected gets less time than a silent one. That time grows, or
   * clients that overload the replicas with handshakes would keep moving, and add more.
   */
  private void leaveIfUnconnected(Delivery started) {
    if (started.ended || started.channel.getState(false) == ConnectivityState.READY) {
      return;
    }
    unconnected++;
    started.cancel();
    failOver(started.address, timedOut("no connection in time (" + started.address + ")"));
  }

  private static OrdinalException timedOut(String why) {
    return new OrdinalException(OrdinalException.Kind.TIMED_OUT, why);
  }

  /** A replica that is overloaded, or has its limit of subscribers, needs longer pauses. */
  private void failOver(String address, OrdinalException cause) {
    if (!closed) {
      outage.failed(cause);
      boolean isOverloaded = cause.kind() == OrdinalException.Kind.OVERLOADED;
      reconnectAfter(address, isOverloaded ? overloadBackoff : backoff);
    }
  }

  private void reconnectLater(String address) {
    reconnectAfter(address, backoff);
  }

  private void reconnectAfter(String address, Backoff pauses) {
    if (!closed) {
      loop.run(() -> replicas.readerFailed(address));
      var _ = thread.schedule(pauses.next(), this::connect);
    }
  }

  private void gap(String address, OrdinalException cause) {
    (cause.newHistory().isPresent() ? LOG.atWarn() : LOG.atInfo())
        .addKeyValue("replica", address)
        .addKeyValue("reason", cause.getMessage())
        .log("subscription cannot resume");
    follower.onGap(cause);
    reconnectLater(address);
  }

  /**
   * The first refusal is not reported: the token may have been renewed since the call began, or
   * this replica may not have applied a new grant yet.
   */
  private void refused(String address, OrdinalException cause) {
    refusals++;
    outage.end();
    if (refusals == 1) {
      reconnectLater(address);
      return;
    }
    if (refusals == 2) {
      LOG.atWarn().addKeyValue("reason", cause.getMessage()).log("subscription is refused");
    }
    loop.run(() -> replicas.readerFailed(address));
    Duration pause = new Backoff(REFUSED_PAUSE, REFUSED_PAUSE, loop.host().random()).next();
    afterRefusal = thread.schedule(pause, this::connect);
    follower.onRefused(cause);
  }

  /** Ends the pause after a refusal, if there is one. On the feed's thread. */
  public void askAgainIfRefused() {
    if (afterRefusal != null && afterRefusal.cancel(false)) {
      connect();
    }
  }

  public Callbacks callbacks() {
    return callbacks;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Stops at once. A running call to the follower is not interrupted. */
  public void close() {
    closed = true;
    run(() -> {
      if (delivery != null) {
        delivery.cancel();
      }
      outage.end();
    });
    thread.shutdown();
  }

  /** One subscription RPC. */
  private final class Delivery extends ClientCall.Listener<FeedMessage> {
    /** Flow control: the number of messages to prefetch. It is higher for small messages. */
    private static final int AHEAD = 2;

    private static final int SMALL_AHEAD = 16;
    private static final int SMALL_BYTES = 16 << 10;

    private final String address;
    private final ManagedChannel channel;
    private final ClientCall<SubscribeRequest, FeedMessage> call;

    /** The history that the request named. */
    private final HistoryId history;

    private final long startedNanos = loop.nanoTime();
    private final SilenceTimer silence =
        new SilenceTimer(loop.host(), thread, patience, this::leave);
    private boolean isLoading;
    private boolean ended;

    /** Messages requested from gRPC that have not arrived. */
    private int asked = AHEAD;

    Delivery(
        String address,
        ManagedChannel channel,
        ClientCall<SubscribeRequest, FeedMessage> call,
        HistoryId history) {
      this.history = history;
      this.address = address;
      this.channel = channel;
      this.call = call;
    }

    void cancel() {
      ended = true;
      silence.stop();
      call.cancel("closed by the client", null);
    }

    private void heard() {
      if (ended || closed) {
        return;
      }
      silence.heard(isLoading);
      if (loop.nanoTime() - startedNanos >= SERVED_NANOS_MIN) {
        outage.end();
        overloadBackoff.reset();
      }
    }

    private void leave(Duration waited) {
      cancel();
      if (channel.getState(false) == ConnectivityState.READY) {
        loop.run(() -> replicas.replace(address, channel));
      }
      failOver(address, timedOut("%s was silent for %d s".formatted(address, waited.toSeconds())));
    }

    @Override
    public void onMessage(FeedMessage message) {
      if (ended || closed) {
        return;
      }
      refusals = 0;
      unconnected = 0;
      if (message.reply().hasState()) {
        isLoading = !message.reply().getState().getLast();
      }
      heard();
      try {
        if (!message.reply().hasHeartbeat()) {
          follower.accept(message);
          silence.resume();
        }
        backoff.reset();
        // The client may have been closed while the handler ran, and its event loop may be gone.
        if (!closed) {
          ask(message.bytes() <= SMALL_BYTES ? SMALL_AHEAD : AHEAD);
        }
      } catch (StreamGapException e) {
        cancel();
        gap(address, e.reason());
      } catch (Throwable failure) {
        callbacks.failed(failure, "subscription handler failed; the message will be redelivered");
        cancel();
        reconnectLater(address);
      }
    }

    /** Requests messages in batches, because each request wakes the event loop. */
    private void ask(int ahead) {
      asked--;
      if (asked <= ahead / 2) {
        call.request(ahead - asked);
        asked = ahead;
      }
    }

    @Override
    public void onClose(Status status, @Nullable Metadata trailers) {
      if (ended || closed) {
        return;
      }
      ended = true;
      silence.stop();
      RpcStatus end = new RpcStatus(status, trailers);
      LOG.atDebug()
          .addKeyValue("replica", address)
          .addKeyValue("reason", end.text(address))
          .log("subscription was interrupted");
      Failure failure = end.failure(address);
      if (failure.isRefusal() || failure.cause().kind() == OrdinalException.Kind.INVALID) {
        refused(address, failure.cause());
      } else if (failure.remedy() == Failure.Remedy.NONE) {
        gap(address, explained(failure.cause(), end.retained()));
      } else {
        failOver(address, failure.cause());
      }
    }

    private OrdinalException explained(OrdinalException cause, @Nullable Retained retained) {
      HistoryId present = retained == null ? HistoryId.ANY : new HistoryId(retained.getHistory());
      return present.equals(history)
              || present.equals(HistoryId.ANY)
              || history.equals(HistoryId.ANY)
          ? cause
          : Errors.historyChanged(history, present, cause.retained().orElse(null));
    }
  }
}
