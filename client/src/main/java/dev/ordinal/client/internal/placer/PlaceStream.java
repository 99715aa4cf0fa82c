package dev.ordinal.client.internal.placer;

import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One Place RPC to the presumed leader, which is left if it falls silent. Confined to the loop. */
final class PlaceStream {
  /** The leader replies at least once a second. */
  private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_200);

  /** What a stream tells its owner. Nothing follows {@link #onEnd}. */
  interface Events {
    void onReply(PlaceStream from, PlaceReply reply);

    void onReady();

    void onEnd(PlaceStream from, RpcStatus status);
  }

  private final ClientLoop loop;
  private final Replicas replicas;
  private final AdaptiveTimeout patience;
  private final Events events;
  private final String address;
  private final ManagedChannel channel;
  private final ClientCall<PlaceFrame, PlaceReply> call;
  private final Opening opening;
  private final CallCodec codec = new CallCodec();
  private final Runnable onReplaced = this::followLeader;

  private long heardNanos;
  private long replies;
  private boolean isSuspected;
  private boolean isSilent;
  private boolean hasEnded;

  PlaceStream(
      ClientLoop loop,
      Replicas replicas,
      AdaptiveTimeout patience,
      Opening opening,
      Events events) {
    this.loop = loop;
    this.replicas = replicas;
    this.patience = patience;
    this.opening = opening;
    this.events = events;
    this.address = replicas.leader();
    this.channel = replicas.channelAfterFailure(address);
    this.call = channel.newCall(PlacerGrpc.getPlaceMethod(), CallOptions.DEFAULT);
  }

  void start() {
    heardNanos = loop.nanoTime();
    suspect();
    call.start(new Replies(), new Metadata());
    if (!hasEnded) {
      call.request(2);
      call.sendMessage(PlaceFrame.newBuilder().setOpening(opening).build());
    }
  }

  String address() {
    return address;
  }

  long resentThrough() {
    return opening.getResentThrough();
  }

  /** Whether the replica has accepted it. */
  boolean isOpen() {
    return replies > 0;
  }

  /** Whether the replica has done more than to accept it. */
  boolean isProven() {
    return replies > 1;
  }

  /** Sends what {@code book} has for it, as far as the connection takes it. */
  void send(CallBook book) {
    while (isOpen() && !hasEnded && call.isReady()) {
      Frame frame = book.nextFrame(codec, loop.nanoTime());
      if (frame == null) {
        return;
      }
      call.sendMessage(frame.message());
    }
  }

  /**
   * Leaves a silent replica. That takes two checks, so that the loop can read what has arrived
   * during a pause of this process.
   */
  void checkSilence(long nowNanos) {
    if (isOpen() && !loop.transport().needsHeartbeats()) {
      return;
    }
    long silentNanos = nowNanos - heardNanos;
    Duration limit = patience.at(nowNanos);
    if (isSilent) {
      patience.failed(limit.toNanos());
      if (isOpen()) {
        replicas.replace(address, channel);
      }
      abandon("no answer in time");
    } else if (silentNanos >= OVERDUE_NANOS) {
      suspect();
      isSilent = silentNanos >= limit.toNanos();
    }
  }

  /** Another replica may know long before the timeout that this one has been replaced. */
  private void suspect() {
    if (!isSuspected) {
      isSuspected = true;
      replicas.leaderCheck().watch(address, onReplaced);
    }
  }

  private void trust() {
    isSilent = false;
    if (isSuspected) {
      isSuspected = false;
      replicas.leaderCheck().forget(onReplaced);
    }
  }

  /** Ends it, and tells its owner. */
  void abandon(String reason) {
    if (!hasEnded) {
      cancel(reason);
      events.onEnd(this, new RpcStatus(Status.UNAVAILABLE.withDescription(reason), null));
    }
  }

  /** Ends it without a word to its owner. */
  void cancel(String reason) {
    hasEnded = true;
    trust();
    call.cancel(reason, null);
  }

  private void onReply(PlaceReply reply) {
    if (hasEnded) {
      return;
    }
    heardNanos = loop.nanoTime();
    replies++;
    if (replies == 2) {
      patience.answered(heardNanos, heardNanos); // The pause between replies is no delay.
    }
    trust();
    call.request(1);
    events.onReply(this, reply);
  }

  private void onClose(Status status, @Nullable Metadata trailers) {
    if (!hasEnded) {
      hasEnded = true;
      trust();
      events.onEnd(this, new RpcStatus(status, trailers));
    }
  }

  /** Replies arrive on the loop; a call that could not even start may end elsewhere. */
  private final class Replies extends ClientCall.Listener<PlaceReply> {
    @Override
    public void onMessage(PlaceReply reply) {
      loop.run(() -> onReply(reply));
    }

    @Override
    public void onReady() {
      loop.run(events::onReady);
    }

    @Override
    public void onClose(Status status, @Nullable Metadata trailers) {
      loop.later(() -> PlaceStream.this.onClose(status, trailers));
    }
  }

  private void followLeader() {
    abandon("another replica leads");
  }
}
