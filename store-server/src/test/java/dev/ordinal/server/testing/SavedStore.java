package dev.ordinal.server.testing;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.BaseRequest;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.FollowRequest;
import dev.ordinal.proto.backup.v1.StateDigest;
import dev.ordinal.server.backup.BackupSink;
import dev.ordinal.server.backup.Restore;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.backup.RestoredStore;
import io.grpc.Channel;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A backup in memory: a base, and the batches of changes after it. */
public record SavedStore(List<BasePart> base, List<ChangeBatch> batches) {
  /** What a backup program of this version asks for. */
  public static final BaseRequest BASE =
      BaseRequest.newBuilder().setKnownFeatureLevel(FeatureLevel.NEWEST.number()).build();

  /** Takes a base from {@code replica}. */
  public static SavedStore of(Channel replica) {
    List<BasePart> parts = new ArrayList<>();
    stub(replica).base(BASE).forEachRemaining(parts::add);
    return new SavedStore(parts, new ArrayList<>());
  }

  private static BackupGrpc.BackupBlockingStub stub(Channel replica) {
    return BackupGrpc.newBlockingStub(replica).withDeadlineAfter(1, TimeUnit.MINUTES);
  }

  /** Adds all changes that were acknowledged before the call. */
  public void catchUp(Channel replica) {
    FollowRequest request =
        FollowRequest.newBuilder()
            .setKnownFeatureLevel(FeatureLevel.NEWEST.number())
            .setHistory(header().getHistory())
            .setAfterOrder(end())
            .build();
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      call.run(() -> {
        Iterator<ChangeBatch> stream = stub(replica).follow(request);
        do {
          batches.add(stream.next());
        } while (batches.getLast().getCompleteAtMillis() == 0);
      });
    }
  }

  public BaseHeader header() {
    return base.getFirst().getHeader();
  }

  /** The source's digest of the base. */
  public StateDigest digest() {
    return base.getLast().getTrailer().getDigest();
  }

  /** The last order ID that it can restore. */
  public long end() {
    return batches.isEmpty() ? header().getOrder() : batches.getLast().getLastOrder();
  }

  public void feed(BackupSink sink) {
    base.forEach(sink::add);
    for (ChangeBatch batch : batches) {
      if (!sink.add(batch)) {
        return;
      }
    }
  }

  public RestoredStore restore(RestorePlan plan) {
    try (Restore restore = new Restore(plan)) {
      feed(restore);
      return restore.finish();
    }
  }
}
