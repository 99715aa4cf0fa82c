package dev.ordinal.server.rpc.place;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.Replies;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call of the method {@code Place}. Its event loop queues the frames, and the host's thread
 * does all else. The server stops reading from a client whose frames pile up, or that reads no
 * replies.
 */
final class PlaceStream implements StreamObserver<byte[]> {
  private static final long QUEUED_BYTES_MAX = 256 << 10;
  private static final int FRAME_OVERHEAD_BYTES = 64;

  final Credentials credentials = new Credentials(CurrentCall.caller());

  /** The leader's ballot when the stream began. */
  final Ballot ballot;

  /** The numbered lists of machines. This and the next fields belong to the host's thread. */
  final MachineLists lists = new MachineLists(CallFlow.current()::hold);

  /** Null until its opening is read. */
  @Nullable Client client;

  /** How many batches of its answers wait for the confirmation that this replica leads. */
  int confirmations;

  long answeredThrough;
  long sentAt;

  private final PlacerHost host;
  private final ServerCallStreamObserver<PlaceReply> replies;
  private final CallFlow flow = CallFlow.current();
  private final Deque<byte[]> frames = new ArrayDeque<>();
  private volatile List<RequiredRight> needs = List.of();
  private long queuedBytes;
  private boolean isPaused;
  private boolean isHalfClosed;
  private boolean hasEnded;

  /** Must be created on the thread that receives the call. */
  PlaceStream(PlacerHost host, StreamObserver<PlaceReply> replies, Ballot ballot) {
    this.host = host;
    this.ballot = ballot;
    this.replies = (ServerCallStreamObserver<PlaceReply>) replies;
    this.replies.setOnCancelHandler(this::cancelled);
    this.replies.setOnReadyHandler(this::becameWritable);
    this.replies.disableAutoRequest();
    this.replies.request(1);
  }

  /** From now on, the stream ends if its caller loses one of these rights. */
  void dependOn(List<RequiredRight> rights) {
    needs = rights;
    askAgain();
  }

  /** Each frame has made the call forget what it needs. */
  private synchronized void askAgain() {
    AuthorizedCall call = credentials.call();
    if (call != null) {
      call.asks(needs);
    }
  }

  /** The end of a refused call waits behind the replies that its client does not read. */
  void abandonIfRefused() {
    if (credentials.isRefused()) {
      cancelled();
    }
  }

  @Override
  public void onNext(byte[] frame) {
    askAgain();
    if (queue(frame)) {
      replies.request(1);
    }
    host.attend(this);
  }

  /** Returns whether to read on. */
  private synchronized boolean queue(byte[] frame) {
    frames.addLast(frame);
    count(frame, 1);
    isPaused = queuedBytes > QUEUED_BYTES_MAX;
    return !isPaused;
  }

  private void count(byte[] frame, int sign) {
    long bytes = sign * ((long) frame.length + FRAME_OVERHEAD_BYTES);
    queuedBytes += bytes;
    flow.hold(bytes);
  }

  /** Whether it has a frame, and its client reads the replies. */
  synchronized boolean hasFrame() {
    return !frames.isEmpty() && replies.isReady();
  }

  synchronized byte[] takeFrame() {
    byte[] frame = frames.removeFirst();
    count(frame, -1);
    if (isPaused && queuedBytes <= QUEUED_BYTES_MAX) {
      isPaused = false;
      replies.request(1);
    }
    return frame;
  }

  /** Puts back what is left of a frame. */
  synchronized void returnFrame(byte[] rest) {
    frames.addFirst(rest);
    count(rest, 1);
  }

  private synchronized void becameWritable() {
    if (!frames.isEmpty()) {
      host.attend(this);
    }
  }

  boolean isWritable() {
    return replies.isReady();
  }

  void send(List<Answer> answers, List<Client.Turn> turns, long through) {
    List<PlaceReply> all = PlaceReplies.of(answers, turns, answeredThrough, through);
    answeredThrough = through;
    sentAt = host.millis();
    synchronized (this) {
      if (!hasEnded) {
        all.forEach(replies::onNext);
      }
    }
  }

  /** Whether the client has finished sending, and all its frames and answers have moved on. */
  synchronized boolean isDrained() {
    return isHalfClosed && frames.isEmpty() && confirmations == 0;
  }

  synchronized boolean hasEnded() {
    return hasEnded;
  }

  synchronized void complete() {
    if (!hasEnded) {
      hasEnded = true;
      replies.onCompleted();
    }
  }

  synchronized void end(RequestFailure why) {
    if (!hasEnded) {
      hasEnded = true;
      replies.onError(Replies.toGrpc(why));
      host.attend(this);
    }
  }

  private synchronized void cancelled() {
    hasEnded = true;
    host.attend(this);
  }

  @Override
  public void onError(Throwable cause) {
    cancelled();
  }

  @Override
  public synchronized void onCompleted() {
    isHalfClosed = true;
    host.attend(this);
  }
}
