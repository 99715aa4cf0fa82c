package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.BaseRequest;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.FollowRequest;
import dev.ordinal.proto.backup.v1.TrackReply;
import dev.ordinal.proto.backup.v1.TrackRequest;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.ConcurrencyLimit;
import dev.ordinal.server.rpc.call.RpcCall;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The service {@code ordinal.backup.v1.Backup}. Its streams build a message in the read pool, and
 * only when the caller has capacity for it.
 */
public final class BackupService extends BackupGrpc.BackupImplBase {
  /** Each keeps a copy of all leases until it has sent them. */
  private final ConcurrencyLimit bases = new ConcurrencyLimit("bases of backups", 2);

  /** Each keeps a few MiB of records. */
  private final ConcurrencyLimit followers = new ConcurrencyLimit("following backups", 8);

  private final RpcCall.Backend backend;
  private final DataFolder folder;
  private final ScheduledExecutorService timer;

  public BackupService(RpcCall.Backend backend, DataFolder folder, ScheduledExecutorService timer) {
    this.backend = backend;
    this.folder = folder;
    this.timer = timer;
  }

  @Override
  public void base(BaseRequest request, StreamObserver<BasePart> reply) {
    RpcCall<BasePart> call = new RpcCall<>(backend, reply);
    long beganMillis = System.currentTimeMillis();
    call.run(() -> {
      bases.admit((ServerCallStreamObserver<?>) reply);
      call.read(
          ReadConsistency.LINEARIZABLE,
          0,
          _ -> call.inPool(TrafficClass.PAGE, () -> beginBase(request, beganMillis, call)));
    });
  }

  private void beginBase(BaseRequest request, long beganMillis, RpcCall<BasePart> call) {
    boolean _ = ContinuityCheck.require(request.getEnd(), folder);
    BaseStream base =
        new BaseStream(folder, beganMillis, knownLevel(request.getKnownFeatureLevel()));
    send(base.header(), base, call);
  }

  private static void send(BasePart part, BaseStream base, RpcCall<BasePart> call) {
    if (part.hasTrailer()) {
      call.answer(part);
    } else {
      call.send(part);
      call.inPool(TrafficClass.PAGE, () -> send(base.next(), base, call));
    }
  }

  @Override
  public void follow(FollowRequest request, StreamObserver<ChangeBatch> reply) {
    RpcCall<ChangeBatch> call = new RpcCall<>(backend, reply);
    call.run(() -> {
      followers.admit((ServerCallStreamObserver<?>) reply);
      call.read(
          ReadConsistency.LINEARIZABLE,
          request.getHistory(),
          _ -> call.inPool(TrafficClass.PAGE, () -> beginChanges(request, call)));
    });
  }

  private void beginChanges(FollowRequest request, RpcCall<ChangeBatch> call) {
    boolean _ = ContinuityCheck.require(request.getEnd(), folder);
    ChangeStream changes =
        new ChangeStream(
            folder, request.getAfterOrder(), knownLevel(request.getKnownFeatureLevel()));
    new FollowCall(call, changes, request.getHistory(), timer).round();
  }

  /** The highest level that the caller can restore. Without a number, that is the oldest one. */
  private static FeatureLevel knownLevel(int number) {
    FeatureLevel oldest = FeatureLevel.OLDEST_SERVED;
    if (number > 0 && number < oldest.number()) {
      throw Errors.of(
          ErrorReason.BACKUP_PROGRAM_TOO_OLD,
          "this backup program is too old: use version %s or newer, with the same destination"
              .formatted(oldest.version()));
    }
    return FeatureLevel.of(Math.clamp(number, oldest.number(), FeatureLevel.NEWEST.number()));
  }

  /** It reads first, because the backup may have come from a replica that applies sooner. */
  @Override
  public void track(TrackRequest request, StreamObserver<TrackReply> reply) {
    RpcCall<TrackReply> call = new RpcCall<>(backend, reply);
    call.run(() -> {
      call.admit();
      call.read(
          ReadConsistency.LINEARIZABLE,
          0,
          _ ->
              call.inPool(
                  TrafficClass.INTERACTIVE, () -> BackupTracking.track(request, folder, call)));
    });
  }
}
