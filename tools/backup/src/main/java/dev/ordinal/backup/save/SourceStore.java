package dev.ordinal.backup.save;

import com.google.protobuf.Parser;
import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.admin.BackupCalls;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.BackupHold;
import dev.ordinal.proto.backup.v1.BaseRequest;
import dev.ordinal.proto.backup.v1.CompletedBackup;
import dev.ordinal.proto.backup.v1.FollowRequest;
import dev.ordinal.proto.backup.v1.TrackReply;
import dev.ordinal.proto.backup.v1.TrackRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * The store that is saved. It refuses a call with a {@link BackupEnd} that it does not continue.
 * Its methods throw {@link OrdinalException}, and are thread-safe.
 */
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

  /** Throws unless the store continues the backup. Returns a warning if it cannot prove that. */
  Optional<String> requireContinuing(Archive archive, BackupEnd end) {
    archive.requireHistory(history());
    if (track(request("history", end)).getProved() || end.getReachedOrder() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        ("the store cannot prove that it continues %s: the digest of order ID %,d is gone;"
                + " if the store was rolled back, name a new destination")
            .formatted(archive, end.getReachedOrder()));
  }

  Duration timeout() {
    return timeout;
  }

  /** Keeps the past from the newest order ID on, and returns that order ID. */
  long holdNewest(String name, Duration lease, BackupEnd end) {
    BackupHold.Builder hold = BackupHold.newBuilder().setLeaseMillis(lease.toMillis());
    return track(request(name, end).setHold(hold)).getHeldOrder();
  }

  void hold(String name, long order, Duration lease, BackupEnd end) {
    BackupHold.Builder hold =
        BackupHold.newBuilder().setOrder(order).setLeaseMillis(lease.toMillis());
    TrackReply _ = track(request(name, end).setHold(hold));
  }

  void release(String name) {
    TrackReply _ = track(TrackRequest.newBuilder().setName(name).setRelease(true));
  }

  /** Tells the store how far a backup is durable. It shows that as the age of its last backup. */
  void completed(Archive archive, long order, long timeMillis, BackupEnd end) {
    if (report(archive, order, timeMillis, end).getRecorded()) {
      archive.raiseReceipt(order);
    }
  }

  /** Takes back the reports through {@code order}, because the backup cannot restore it. */
  void withdraw(Archive archive, long order, BackupEnd end) {
    TrackReply _ = report(archive, order, 0, end);
  }

  private TrackReply report(Archive archive, long order, long timeMillis, BackupEnd end) {
    CompletedBackup.Builder completed =
        CompletedBackup.newBuilder()
            .setHistory(archive.history())
            .setOrder(order)
            .setCompleteAtMillis(timeMillis);
    return track(request(archive.id().toString(), end).setCompleted(completed));
  }

  private static TrackRequest.Builder request(String name, BackupEnd end) {
    return TrackRequest.newBuilder().setName(name).setEnd(end);
  }

  private TrackReply track(TrackRequest.Builder request) {
    return parse(calls.track(request.build().toByteArray()), TrackReply.parser());
  }

  BackupCalls.Replies base(BackupEnd end) {
    return calls.base(
        BaseRequest.newBuilder()
            .setKnownFeatureLevel(FeatureLevel.NEWEST.number())
            .setEnd(end)
            .build()
            .toByteArray());
  }

  BackupCalls.Replies follow(long history, long afterOrder, BackupEnd end) {
    return calls.follow(
        FollowRequest.newBuilder()
            .setKnownFeatureLevel(FeatureLevel.NEWEST.number())
            .setHistory(history)
            .setAfterOrder(afterOrder)
            .setEnd(end)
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
