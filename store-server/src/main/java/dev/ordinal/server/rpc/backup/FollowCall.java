package dev.ordinal.server.rpc.backup;

import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.RpcCall;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One call of {@code Follow}. It polls, so that commits do no work for it and batches are large.
 * Each round begins with a read index: a replica that is cut off ends the call with an error,
 * instead of reporting that nothing has changed.
 */
final class FollowCall {
  private static final long PAUSE_MILLIS = 200;

  /** Without changes, every so many rounds send an empty batch. */
  private static final int HEARTBEAT_ROUNDS = 5;

  private final RpcCall<ChangeBatch> call;
  private final ChangeStream changes;
  private final long history;
  private final ScheduledExecutorService timer;
  private int roundsUntilHeartbeat;

  FollowCall(
      RpcCall<ChangeBatch> call,
      ChangeStream changes,
      long history,
      ScheduledExecutorService timer) {
    this.call = call;
    this.changes = changes;
    this.history = history;
    this.timer = timer;
  }

  void round() {
    long beganMillis = System.currentTimeMillis();
    call.read(ReadConsistency.LINEARIZABLE, history, order -> sendThrough(order, beganMillis));
  }

  private void sendThrough(long order, long beganMillis) {
    call.inPool(
        TrafficClass.PAGE,
        () -> {
          ChangeBatch.Builder batch = changes.next();
          if (batch.getLastOrder() < order) {
            call.send(batch.build());
            sendThrough(order, beganMillis);
          } else {
            endRound(batch.setCompleteAtMillis(beganMillis).build());
          }
        });
  }

  private void endRound(ChangeBatch last) {
    if (--roundsUntilHeartbeat <= 0 || !last.getChanges().isEmpty()) {
      roundsUntilHeartbeat = HEARTBEAT_ROUNDS;
      call.send(last);
    }
    var _ = timer.schedule(() -> call.run(this::round), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }
}
