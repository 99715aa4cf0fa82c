package dev.ordinal.server.etcd.watch;

import com.google.rpc.Code;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.watch.plan.WatchAdmission;
import dev.ordinal.server.etcd.watch.plan.WatchCommand;
import dev.ordinal.server.etcd.watch.plan.WatchReply;
import dev.ordinal.server.etcd.watch.plan.WatchStream;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.PieceSender;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.rpc.call.CurrentCall;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of the Watch service. Event loops queue its requests, and {@link WatchLoop} does the
 * rest. It sends only when the client has taken all that it was sent before.
 */
final class WatchCall implements StreamObserver<WatchRequest> {
  /** The most requests that wait here. Further ones wait in the transport. */
  private static final int REQUESTS_MAX = 64;

  /** A turn sends no further message after this many bytes. */
  private static final int TURN_BYTES = 256 << 10;

  /** What a message costs beside its bytes, and what a step without a message costs. */
  private static final int MESSAGE_BYTES = 256;

  private static final int EMPTY_STEP_BYTES = TURN_BYTES / 4;

  private final EtcdBackend backend;
  private final WatchFigures figures;
  private final ServerCallStreamObserver<WatchResponse> replies;
  private final Consumer<WatchCall> signal;
  private final AuthorizedCall caller = Objects.requireNonNull(CurrentCall.caller());
  private final CallFlow flow = CallFlow.current();
  private final WatchCharges charges;
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private volatile boolean gone;

  private int turnBytes;

  /** The message that is being sent in pieces. */
  private @Nullable PieceSender sender;

  /** {@code seen} is the last revision when it arrived. Its answer must cover that one. */
  private record Request(@Nullable WatchCommand command, long seen) {}

  /** What a call needs after its turn. */
  enum Next {
    /** Nothing, until a request or an event comes. */
    IDLE,
    /** Another turn, when its client has read. */
    BLOCKED,
    /** Another turn at once. */
    MORE,
    GONE
  }

  /** {@code signal} asks for a turn, from any thread. */
  WatchCall(
      EtcdBackend backend,
      WatchFigures figures,
      StreamObserver<WatchResponse> observer,
      Consumer<WatchCall> signal) {
    this.backend = backend;
    this.figures = figures;
    this.replies = (ServerCallStreamObserver<WatchResponse>) observer;
    this.signal = signal;
    this.charges = new WatchCharges(backend.access(), caller, flow);
    flow.disconnectIfUnread();
    replies.setOnCancelHandler(this::leave);
    replies.setOnCloseHandler(this::leave);
    replies.disableAutoRequest();
    replies.request(REQUESTS_MAX);
  }

  WatchAdmission admission() {
    return charges;
  }

  @Override
  public void onNext(WatchRequest request) {
    requests.add(new Request(WatchMessages.command(request), backend.store().lastOrder()));
    signal.accept(this);
  }

  @Override
  public void onError(Throwable cause) {
    leave();
  }

  /** As in etcd, the watches go on after the client's last request. */
  @Override
  public void onCompleted() {}

  private void leave() {
    gone = true;
    signal.accept(this);
  }

  /**
   * Answers requests and sends events, up to {@link #TURN_BYTES}.
   *
   * @param revision that of the set to which {@code stream} belongs
   */
  Next serve(WatchStream<Event> stream, long revision) {
    if (gone) {
      return Next.GONE;
    }
    if (!flow.isOpen(TrafficClass.INTERACTIVE)) {
      return Next.BLOCKED;
    }
    if (sender != null && sendPiece(sender)) {
      return Next.MORE;
    }
    sender = null;
    turnBytes = 0;
    if (stream.takesCommands()) {
      execute(stream, revision);
    }
    // The rules may have changed since a watch was created. The call then has been ended.
    if (caller.isRefused()) {
      return Next.GONE;
    }
    while (sender == null && stream.isDue() && turnBytes < TURN_BYTES) {
      WatchReply<Event> reply = stream.next();
      if (reply == null) {
        turnBytes += EMPTY_STEP_BYTES;
        continue;
      }
      send(reply);
    }
    return stream.isDue() || !requests.isEmpty() ? Next.MORE : Next.IDLE;
  }

  /** The client resumes after this error, and then learns that its revision is compacted. */
  private static boolean sendPiece(PieceSender sender) {
    try {
      return sender.step();
    } catch (NotRetained _) {
      throw EtcdFailure.own(
          Code.UNAVAILABLE, "retention removed a revision while its events were being sent");
    }
  }

  private void execute(WatchStream<Event> stream, long revision) {
    int taken = 0;
    for (; !requests.isEmpty() && requests.element().seen() <= revision; taken++) {
      WatchCommand command = requests.remove().command();
      if (command != null) {
        stream.execute(command).forEach(this::send);
      }
    }
    if (taken > 0) {
      replies.request(taken);
    }
  }

  private void send(WatchReply<Event> reply) {
    if (reply instanceof WatchReply.WatchPages<Event> pages) {
      figures.sent(pages.count(), false);
      sender = new PieceSender(flow, WatchMessages.paged(pages, backend::header));
      return;
    }
    WatchResponse response = WatchMessages.response(reply, backend::header);
    turnBytes += MESSAGE_BYTES + response.getSerializedSize();
    figures.sent(response.getEventsCount(), response.getCompactRevision() != 0);
    replies.onNext(response);
  }

  /** Fails the call, and returns its charges without the help of its stream. */
  void abandon(RuntimeException failure) {
    charges.releaseAll();
    fail(failure);
  }

  synchronized void fail(RuntimeException failure) {
    if (!gone) {
      gone = true;
      replies.onError(backend.toGrpc(failure));
    }
  }
}
