package dev.ordinal.backup.save;

import com.google.protobuf.Parser;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.client.BackupCalls;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.proto.backup.v1.BackupHold;
import dev.ordinal.proto.backup.v1.BaseRequest;
import dev.ordinal.proto.backup.v1.CompletedBackup;
import dev.ordinal.proto.backup.v1.FollowRequest;
import dev.ordinal.proto.backup.v1.TrackReply;
import dev.ordinal.proto.backup.v1.TrackRequest;
import java.nio.ByteBuffer;
import java.time.Duration;

/** The store that is saved. Its methods throw {@link OrdinalException}, and are thread-safe. */
public final class SourceStore implements AutoCloseable {
  private final BackupCalls calls;
  private final Duration timeout;

  /**
   * @param timeout how long to wait for an answer
   */
  public SourceStore(ClientBuilder client, Duration timeout) {
    this.calls = new BackupCalls(client.readTimeout(timeout));
    this.timeout = timeout;
  }

  public long history() {
    return track(TrackRequest.newBuilder().setName("history")).getHistory();
  }

  Duration timeout() {
    return timeout;
  }

  /** Keeps the past from the newest order ID on, and returns that order ID. */
  long holdNewest(String name, Duration lease) {
    BackupHold.Builder hold = BackupHold.newBuilder().setLeaseMillis(lease.toMillis());
    return track(TrackRequest.newBuilder().setName(name).setHold(hold)).getHeldOrder();
  }

  void hold(String name, long order, Duration lease) {
    BackupHold.Builder hold =
        BackupHold.newBuilder().setOrder(order).setLeaseMillis(lease.toMillis());
    TrackReply _ = track(TrackRequest.newBuilder().setName(name).setHold(hold));
  }

  void release(String name) {
    TrackReply _ = track(TrackRequest.newBuilder().setName(name).setRelease(true));
  }

  /** Tells the store how far a backup is durable. It shows that as the age of its last backup. */
  void completed(String name, long history, long order, long timeMillis) {
    CompletedBackup.Builder completed =
        CompletedBackup.newBuilder()
            .setHistory(history)
            .setOrder(order)
            .setCompleteAtMillis(timeMillis);
    TrackReply _ = track(TrackRequest.newBuilder().setName(name).setCompleted(completed));
  }

  private TrackReply track(TrackRequest.Builder request) {
    return parse(calls.track(request.build().toByteArray()), TrackReply.parser());
  }

  BackupCalls.Replies base() {
    return calls.base(BaseRequest.getDefaultInstance().toByteArray());
  }

  BackupCalls.Replies follow(long history, long afterOrder) {
    return calls.follow(
        FollowRequest.newBuilder()
            .setHistory(history)
            .setAfterOrder(afterOrder)
            .build()
            .toByteArray());
  }

  static <M> M parse(byte[] reply, Parser<M> parser) {
    return Frames.message(ByteBuffer.wrap(reply), parser, "a reply of the store");
  }

  @Override
  public void close() {
    calls.close();
  }
}
