package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Condition;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Group;
import dev.ordinal.client.Lease;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Step;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call of a {@link Placer} with its future, and what it must give back when it ends. */
final class PendingPlacement {
  private static final Logger LOG = LoggerFactory.getLogger(PendingPlacement.class);

  /** Long enough for a failover, and short enough that a dead scheduler wastes little. */
  private static final Duration RESERVATION_TTL = Duration.ofSeconds(10);

  private final PlacementCall call;
  private final CompletableFuture<PlacementResult> future;
  private final Runnable onEnd;

  /** Revoking it ends the reservation, even one whose outcome is unknown. */
  private @Nullable Lease lease;

  /** Whether the lease has had a reservation. */
  private boolean isUsed;

  private @Nullable RuntimeException failure;

  PendingPlacement(PlacementCall call, CompletableFuture<PlacementResult> future, Runnable onEnd) {
    this.call = call;
    this.future = future;
    this.onEnd = onEnd;
  }

  PlacementCall call() {
    return call;
  }

  void fail(RuntimeException cause) {
    failure = failure == null ? cause : failure;
  }

  /** Whether it is decided, has failed, or is no longer wanted. */
  boolean isOver() {
    return call.result() != null || failure != null || future.isDone();
  }

  Group group(PlacementAttempt attempt, OrdinalClient client) {
    if (attempt.purpose() == PlacementAttempt.Purpose.RESERVE && lease == null) {
      lease = client.lease(RESERVATION_TTL);
    }
    return attempt.group(lease);
  }

  /** Releases a reservation that the call has given up. An unused lease stays while it tries on. */
  void checkReservation(Machines machines) {
    if (lease != null) {
      boolean isHeld = lease.isHeld();
      isUsed |= call.hasReservation();
      call.checkReservation(machines, isHeld);
      if (!call.hasReservation() && (isUsed || !isHeld || !call.isReady())) {
        release();
      }
    }
  }

  private void release() {
    if (lease != null) {
      lease.close();
      lease = null;
      isUsed = false;
    }
  }

  /** Completes the future of a call that {@link #isOver}. */
  void end(OrdinalClient client) {
    release();
    onEnd.run();
    PlacementResult result = call.result();
    if (result == null) {
      if (failure != null
          && !future.completeExceptionally(failure)
          && failure instanceof NotCommittedException refusal
          && refusal.outcome() instanceof Outcome.Unknown) {
        warn(refusal.outcome());
      }
    } else if (!future.complete(result)
        && result.isPlaced()
        && call.tasks().stream().allMatch(task -> task.writes().isEmpty())) {
      takeBack(result.order(), client);
    }
  }

  /** Deletes the rows that were created at {@code order}, but none that has replaced them. */
  private void takeBack(OrderId order, OrdinalClient client) {
    Step[] steps =
        call.tasks().stream()
            .map(task ->
                Step.when(Condition.on(task.key()).createdAt(Condition.Comparison.EQUAL, order))
                    .then(Step.delete(task.key())))
            .toArray(Step[]::new);
    Outcome outcome = client.evaluate(ConditionalTransaction.of(steps)).outcome();
    if (!outcome.isCommitted()) {
      warn(outcome);
    }
  }

  private void warn(Outcome outcome) {
    LOG.atWarn()
        .addKeyValue("task", call.tasks().get(0).key())
        .addKeyValue("outcome", outcome)
        .log("a cancelled placement may have left its rows; delete them");
  }
}
