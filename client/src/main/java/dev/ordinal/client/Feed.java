package dev.ordinal.client;

import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one subscription open, on one replica after the other, and hands what it delivers to its
 * {@link Follower} on a thread of its own.
 */
final class Feed {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

  /** Between attempts while the store refuses: each is a line in its audit log. */
  private static final Duration REFUSED_PAUSE = Duration.ofSeconds(5);

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Follower follower;
  private final ScheduledThreadPoolExecutor thread;
  private final Backoff backoff = new Backoff();
  private volatile boolean closed;
  private volatile @Nullable Thread own;
  private @Nullable Delivery delivery;

  /** Refusals since the last message. */
  private long refusals;

  /** The attempt that follows the last refusal. */
  private @Nullable Future<?> afterRefusal;

  Feed(ClientLoop loop, Replicas replicas, String name, Follower follower) {
    this.loop = loop;
    this.replicas = replicas;
    this.follower = follower;
    ThreadFactory threads = new DefaultThreadFactory(name, true);
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread started = threads.newThread(task);
              own = started;
              return started;
            });
    thread.setRemoveOnCancelPolicy(true);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Who the messages are for; called on the feed's thread. */
  interface Follower {
    /** What to ask for, at the start and after each interruption. */
    SubscribeRequest next();

    void accept(SubscribeReply reply) throws MisfitException;

    /** What came did not fit, or cannot be resumed: asks for something else, or closes the feed. */
    void onMisfit(OrdinalException cause);

    /** The store refuses the subscription. The feed goes on asking unless it is closed. */
    void onRefused(OrdinalException cause);
  }

  void start() {
    run(this::connect);
  }

  /** Whether this is the feed's own thread: what the feed delivers cannot be waited for here. */
  boolean inFeed() {
    return Thread.currentThread().equals(own);
  }

  /** Runs a task on the feed's thread; not at all once it is closed. */
  boolean run(Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** An executor that never refuses: once it is closed nobody listens. */
  private void runOrDrop(Runnable task) {
    if (!run(task)) {
      LOG.atTrace().log("dropped after close");
    }
  }

  private void connect() {
    SubscribeRequest request = follower.next();
    loop.run(() -> {
      String address = replicas.reader();
      try {
        ManagedChannel channel = replicas.channelAfterFailure(address);
        Duration patience = replicas.unconnected(replicas.readPatience());
        run(() -> subscribe(address, channel, patience, request));
      } catch (RuntimeException e) {
        LOG.atWarn().addKeyValue("replica", address).setCause(e).log("no connection can be made");
        run(() -> reconnectLater(address));
      }
    });
  }

  private void subscribe(
      String address, ManagedChannel channel, Duration patience, SubscribeRequest request) {
    if (closed) {
      return;
    }
    ClientCall<SubscribeRequest, SubscribeReply> call =
        channel.newCall(
            StoreGrpc.getSubscribeMethod(), CallOptions.DEFAULT.withExecutor(this::runOrDrop));
    Delivery started = new Delivery(address, call);
    delivery = started;
    call.start(started, new Metadata());
    call.request(started.asked);
    call.sendMessage(request);
    call.halfClose();
    var unused =
        thread.schedule(
            () -> leaveIfUnconnected(started, channel), patience.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Silence is no sign on a connection, which is kept alive. One that a frozen replica never opened
   * could be waited for without an end.
   */
  private void leaveIfUnconnected(Delivery started, ManagedChannel channel) {
    if (started.ended || channel.getState(false) == ConnectivityState.READY) {
      return;
    }
    started.cancel();
    reconnectLater(started.address);
  }

  private void reconnectLater(String address) {
    if (!closed) {
      loop.run(() -> replicas.readerFailed(address));
      var unused = thread.schedule(this::connect, backoff.next().toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void misfit(String address, OrdinalException cause) {
    LOG.atInfo()
        .addKeyValue("replica", address)
        .addKeyValue("reason", cause.getMessage())
        .log("subscription cannot go on as it is");
    follower.onMisfit(cause);
    reconnectLater(address);
  }

  /**
   * The first refusal is not reported: the token may have been renewed since the call began, or
   * this replica may not have applied a new grant yet.
   */
  private void refused(String address, OrdinalException cause) {
    refusals++;
    if (refusals == 1) {
      reconnectLater(address);
      return;
    }
    if (refusals == 2) {
      LOG.atWarn().addKeyValue("reason", cause.getMessage()).log("subscription is refused");
    }
    loop.run(() -> replicas.readerFailed(address));
    afterRefusal = thread.schedule(this::connect, REFUSED_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    follower.onRefused(cause);
  }

  /** Ends the pause after a refusal, if there is one. On the feed's thread. */
  void askAgainIfRefused() {
    if (afterRefusal != null && afterRefusal.cancel(false)) {
      connect();
    }
  }

  boolean isClosed() {
    return closed;
  }

  /** Stops at once; a call to the follower that is under way ends by itself. */
  void close() {
    closed = true;
    run(() -> {
      if (delivery != null) {
        delivery.cancel();
      }
    });
    thread.shutdown();
  }

  /** One call, from its start to its end. */
  private final class Delivery extends ClientCall.Listener<SubscribeReply> {
    /** Messages that may wait here while one is taken: of small ones more than of others. */
    private static final int AHEAD = 2;

    private static final int SMALL_AHEAD = 16;
    private static final int SMALL_BYTES = 16 << 10;

    private final String address;
    private final ClientCall<SubscribeRequest, SubscribeReply> call;
    private boolean ended;

    /** Messages that were asked for and have not come. */
    private int asked = AHEAD;

    Delivery(String address, ClientCall<SubscribeRequest, SubscribeReply> call) {
      this.address = address;
      this.call = call;
    }

    void cancel() {
      ended = true;
      call.cancel("closed by the client", null);
    }

    @Override
    public void onMessage(SubscribeReply reply) {
      if (ended || closed) {
        return;
      }
      refusals = 0;
      try {
        follower.accept(reply);
        backoff.reset();
        ask(reply.getSerializedSize() <= SMALL_BYTES ? SMALL_AHEAD : AHEAD);
      } catch (MisfitException e) {
        cancel();
        misfit(address, new OrdinalException(String.valueOf(e.getMessage()), e.retained()));
      } catch (RuntimeException e) {
        LOG.atWarn().setCause(e).log("what a subscription delivered was not taken; it comes again");
        cancel();
        reconnectLater(address);
      }
    }

    /** Asks for many at a time: each time the client's own thread has to be woken. */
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
      RpcStatus end = new RpcStatus(status, trailers);
      LOG.atDebug()
          .addKeyValue("replica", address)
          .addKeyValue("reason", end.text(address))
          .log("subscription was interrupted");
      Failure failure = end.failure(address);
      if (failure.isRefusal()) {
        refused(address, failure.cause());
      } else if (failure.remedy() == Failure.Remedy.NONE) {
        misfit(address, failure.cause());
      } else {
        reconnectLater(address);
      }
    }
  }
}
