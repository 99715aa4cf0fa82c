package dev.ordinal.client.internal.call;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.loop.Promises;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs idempotent unary calls, which are all but commits. A call is retried on one replica after
 * another until it succeeds, fails for good or times out. Confined to the event loop, where its
 * futures also complete. Closing fails all of them.
 */
public final class Calls {
  private final ClientLoop loop;
  private final Replicas replicas;
  private final Duration timeout;
  private final Promises promises;

  public Calls(ClientLoop loop, Replicas replicas, Duration timeout) {
    this.loop = loop;
    this.replicas = replicas;
    this.timeout = timeout;
    this.promises = new Promises(loop.host(), loop::checkMayWait, "the client is closed");
  }

  /** Which replica to ask first. */
  public enum Route {
    LEADER,
    ANY
  }

  /** A call to whichever replica can answer it. May be called on any thread. */
  public <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, Route route) {
    RepeatedCall<Q, R> call = new RepeatedCall<>(method, request, route, promises.make());
    loop.run(call::attempt);
    return call.future;
  }

  /** As {@link #call}, but blocks until the answer arrives. */
  public <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Route route) {
    return await(() -> call(method, request, route));
  }

  /**
   * Asks one replica without retries, and waits for its answer.
   *
   * @param attemptTimeout the timeout
   */
  public <Q, R> R askAt(
      String address, MethodDescriptor<Q, R> method, Q request, Duration attemptTimeout) {
    return await(() -> {
      CompletableFuture<R> future = promises.make();
      Answer<R> answer =
          new Answer<>(
              future,
              () -> {},
              status -> future.completeExceptionally(status.failure(address).cause()));
      loop.run(() ->
          orEnd(
              future,
              () -> {
                ManagedChannel channel = replicas.channelAfterFailure(address);
                ClientCalls.asyncUnaryCall(
                    channel.newCall(method, loop.deadline(attemptTimeout)), request, answer);
              }));
      return future;
    });
  }

  public Host host() {
    return loop.host();
  }

  /** The timeout of a call, including all retries. */
  public Duration timeout() {
    return timeout;
  }

  /** A future for the caller to complete when a call ends. */
  public <T> CompletableFuture<T> promise() {
    return loop.promise();
  }

  /** A future that fails when this is closed, unless it has completed. */
  public <T> CompletableFuture<T> promiseUntilClosed() {
    return promises.make();
  }

  /**
   * Starts an operation and waits for it, until an interrupt at most. On the event loop it throws
   * before starting.
   */
  public <T> T await(Supplier<CompletableFuture<T>> start) {
    loop.checkMayWait();
    try {
      return loop.await(start.get(), timeout);
    } catch (InterruptedException e) {
      throw Errors.interrupted(e);
    }
  }

  /** Fails all calls in flight, as {@link Promises#close} does. */
  public void close(Executor where) {
    promises.close(where);
  }

  public OrdinalException closed() {
    return promises.closed();
  }

  /** Fails {@code future} if {@code step} throws, because nothing else would complete it. */
  private static void orEnd(CompletableFuture<?> future, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      future.completeExceptionally(Errors.of(e));
    }
  }

  /** One call and its attempts. */
  private final class RepeatedCall<Q, R> {
    private final MethodDescriptor<Q, R> method;
    private final Q request;
    private final Route route;
    private final CompletableFuture<R> future;
    private final long deadlineNanos = loop.nanoTime() + timeout.toNanos();
    private final Backoff backoff = RetryPolicy.backoff(loop.host());
    private final AdaptiveTimeout patience = replicas.adaptive(replicas::readAttemptTimeout);
    private final Detours detours = new Detours();
    private long askedNanos;
    private boolean failedBefore;
    private @Nullable Failure lastFailure;

    /** A replica that has applied more than the last one asked. It gets the next attempt only. */
    private @Nullable String ahead;

    RepeatedCall(
        MethodDescriptor<Q, R> method, Q request, Route route, CompletableFuture<R> future) {
      this.method = method;
      this.request = request;
      this.route = route;
      this.future = future;
    }

    void attempt() {
      if (!future.isDone()) {
        orEnd(future, this::askNext);
      }
    }

    private void askNext() {
      String usual = route == Route.LEADER ? replicas.leader() : replicas.reader();
      String address = ahead == null ? usual : ahead;
      ahead = null;
      ManagedChannel channel =
          failedBefore ? replicas.channelAfterFailure(address) : replicas.channel(address);
      boolean connected = channel.getState(false) == ConnectivityState.READY;
      askedNanos = loop.nanoTime();
      ClientCall<Q, R> call = channel.newCall(method, loop.deadline(attemptTimeout(connected)));
      Runnable leave = () -> call.cancel("another replica leads", null);
      if (route == Route.LEADER) {
        replicas.leaderCheck().watch(address, leave);
      }
      Runnable onReply =
          () -> {
            replicas.leaderCheck().forget(leave);
            patience.answered(askedNanos, loop.nanoTime());
          };
      Consumer<RpcStatus> onStatus =
          status -> {
            replicas.leaderCheck().forget(leave);
            orEnd(future, () -> onFailure(address, status));
          };
      ClientCalls.asyncUnaryCall(
          call,
          request,
          new Answer<>(future, onReply, status -> loop.run(() -> onStatus.accept(status))));
    }

    /** A timeout that has grown still leaves some time for one more replica. */
    private Duration attemptTimeout(boolean connected) {
      long left = Math.max(1, deadlineNanos - askedNanos);
      Duration usual = replicas.readAttemptTimeout();
      long grown = Math.min(patience.at(askedNanos).toNanos(), left - usual.toNanos() / 2);
      long wanted =
          connected ? Math.max(usual.toNanos(), grown) : replicas.unconnected(usual).toNanos();
      return Duration.ofNanos(Math.min(left, wanted));
    }

    private void onFailure(String address, RpcStatus status) {
      Failure failure = status.failure(address);
      detours.redirected(failure.leader());
      if (status.isWrongStore()
          && detours.areEndless(address, replicas.knownCount(), loop.nanoTime())) {
        askAnother(address);
        future.completeExceptionally(Detours.failure(failure.cause()));
      } else {
        retry(address, failure);
      }
    }

    private void retry(String address, Failure failure) {
      failedBefore = true;
      // A replica that lags gives up after half of the attempt's time.
      int share = failure.remedy() == Failure.Remedy.ASK_WHO_IS_AHEAD ? 2 : 1;
      patience.failed(share * (loop.nanoTime() - askedNanos));
      if (route == Route.LEADER && failure.cause().kind() == OrdinalException.Kind.OVERLOADED) {
        patience.refused(askedNanos);
      }
      Failure reported = mostInformative(failure);
      OrdinalException cause = reported.cause();
      replicas.failed(reported);
      switch (failure.remedy()) {
        case NONE -> {
          future.completeExceptionally(cause);
          return;
        }
        case ASK_THE_LEADER -> askTheLeader(address, failure.leader());
        case ASK_ANOTHER -> askAnother(address);
        case ASK_WHO_IS_AHEAD -> {
          ahead = failure.leader();
          askAnother(address);
        }
        case WAIT -> {}
      }
      Duration wish = Duration.ofMillis(failure.leader() == null ? failure.retryAfterMillis() : 0);
      Duration pause = backoff.next();
      pause = pause.compareTo(wish) < 0 ? wish : pause;
      if (loop.nanoTime() + pause.toNanos() - deadlineNanos >= 0) {
        future.completeExceptionally(explained(cause));
      } else {
        loop.after(pause, this::attempt);
      }
    }

    private OrdinalException explained(OrdinalException cause) {
      String text = replicas.store().explained(String.valueOf(cause.getMessage()));
      return text.equals(cause.getMessage()) ? cause : new OrdinalException(cause.kind(), text);
    }

    /** Prefers the previous failure if the last attempt merely ran into the call's deadline. */
    private Failure mostInformative(Failure failure) {
      Failure before = lastFailure;
      boolean isCutShort =
          failure.cause().kind() == OrdinalException.Kind.TIMED_OUT
              && loop.nanoTime() >= deadlineNanos;
      lastFailure = isCutShort && before != null ? before : failure;
      return lastFailure;
    }

    private void askTheLeader(String address, @Nullable String leader) {
      if (leader == null || leader.equals(address) || route != Route.LEADER) {
        askAnother(address);
      } else {
        replicas.hinted(address, leader);
      }
    }

    private void askAnother(String address) {
      if (route == Route.LEADER) {
        replicas.leaderFailed(address);
      } else {
        replicas.readerFailed(address);
      }
    }
  }

  /** Receives the reply or the failure of one attempt. */
  private record Answer<R>(
      CompletableFuture<R> future, Runnable onReply, Consumer<RpcStatus> onFailure)
      implements StreamObserver<R> {
    @Override
    public void onNext(R reply) {
      onReply.run();
      future.complete(reply);
    }

    @Override
    public void onError(Throwable error) {
      onFailure.accept(
          new RpcStatus(Status.fromThrowable(error), Status.trailersFromThrowable(error)));
    }

    @Override
    public void onCompleted() {
      if (!future.isDone()) {
        onError(Status.UNKNOWN.withDescription("the call ended without a reply").asException());
      }
    }
  }
}
