package dev.ordinal.testkit.store;

import com.google.protobuf.ByteString;
import dev.ordinal.testkit.loop.Timer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of one gRPC call. Messages take a random time, and keep their order in each direction.
 * Once one is lost, so are all later ones, and the client learns of it as of a dead connection.
 */
final class SimulatedCall<Q, R> extends ClientCall<Q, R> {

  /** How long the client's keep-alives take to find a dead connection. */
  private static final Duration DEAD_AFTER = Duration.ofSeconds(15);

  private final StoreLink link;
  private final MethodDescriptor<Q, R> method;
  private final CallOptions options;
  private Listener<R> listener = new Listener<>() {};
  private Runnable onEnd = () -> {};
  private @Nullable Timer deadline;
  private long requestDueNanos;
  private long replyDueNanos;
  private boolean hasLostMessage;
  private boolean hasEnded;

  SimulatedCall(StoreLink link, MethodDescriptor<Q, R> method, CallOptions options) {
    this.link = link;
    this.method = method;
    this.options = options;
  }

  @Override
  public void start(Listener<R> replies, Metadata headers) {
    listener = replies;
    link.opened(this);
    Deadline limit = options.getDeadline();
    if (limit != null) {
      deadline =
          link.process()
              .schedule(
                  Duration.ofNanos(limit.timeRemaining(TimeUnit.NANOSECONDS)),
                  () -> end(Status.DEADLINE_EXCEEDED, new Metadata()));
    }
  }

  @Override
  public void request(int messages) {}

  /** The store may get the message after the client has given up, or has died. */
  @Override
  public void sendMessage(Q message) {
    if (!hasEnded && getsThrough()) {
      requestDueNanos = link.send(requestDueNanos, () -> link.service().receive(this, message));
    }
  }

  @Override
  public void halfClose() {
    if (!method.getType().clientSendsOneMessage()) {
      requestDueNanos = link.send(requestDueNanos, () -> close(Status.OK, new Metadata()));
    }
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    end(Status.CANCELLED.withDescription(message), new Metadata());
  }

  StoreLink link() {
    return link;
  }

  String methodName() {
    return method.getFullMethodName();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  boolean hasLostMessage() {
    return hasLostMessage;
  }

  void onEnd(Runnable action) {
    onEnd = action;
  }

  /** Sends a message to the client. A unary call ends with it. */
  @SuppressWarnings("unchecked") // the service answers each type of request with its type of reply
  void reply(Object message) {
    toClient(() -> {
      deliver(() -> listener.onMessage((R) message));
      if (method.getType().serverSendsOneMessage()) {
        end(Status.OK, new Metadata());
      }
    });
  }

  /** The same for a client that has its own type for these replies. */
  void replyEncoded(ByteString message) {
    reply(method.parseResponse(message.newInput()));
  }

  /** The store ends the call. */
  void close(Status status, Metadata trailers) {
    toClient(() -> end(status, trailers));
  }

  /** The connection breaks, and the replies on their way are lost. */
  void reset() {
    end(Status.UNAVAILABLE.withDescription("the connection was lost"), new Metadata());
  }

  private void toClient(Runnable arrival) {
    if (!hasEnded && getsThrough()) {
      replyDueNanos =
          link.send(
              replyDueNanos,
              () -> {
                if (!hasEnded) {
                  arrival.run();
                }
              });
    }
  }

  private boolean getsThrough() {
    if (link.isCutOff() && !hasLostMessage) {
      hasLostMessage = true;
      link.process().schedule(DEAD_AFTER, this::reset);
    }
    return !hasLostMessage;
  }

  private void end(Status status, Metadata trailers) {
    if (!hasEnded) {
      hasEnded = true;
      if (deadline != null) {
        deadline.cancel();
      }
      link.ended(this);
      onEnd.run();
      deliver(() -> listener.onClose(status, trailers));
    }
  }

  private void deliver(Runnable callback) {
    Objects.requireNonNull(options.getExecutor()).execute(callback);
  }
}
