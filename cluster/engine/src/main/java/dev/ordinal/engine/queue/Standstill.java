package dev.ordinal.engine.queue;

import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.queue.plan.ClusterView;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.reservation.Reservation;
import java.time.Duration;
import java.util.List;

/**
 * A standstill is the state in which a pass has found nothing to do.
 *
 * @param order of the catalog that the pass has seen
 * @param untilMillis before this, the time alone changes no decision
 * @param nanos the time of the pass on the host's monotonic clock
 */
record Standstill(long order, long backlogVersion, long untilMillis, long nanos) {

  /** Leases and heads need passes, so no standstill lasts longer. */
  static final long NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** A scheduler hears of its own commits within this time. */
  private static final long ECHO_MILLIS = 100;

  /**
   * Returns the {@link #untilMillis} of a pass. If all work stands behind one reservation that
   * lends no capacity, nothing happens before that tries to move.
   */
  static long until(QueueSpec queue, ClusterView view, List<Turn> turns) {
    long now = view.now().millis();
    if (turns.isEmpty() || view.reservations().all().size() != 1) {
      return now + ECHO_MILLIS;
    }
    WaitingWork first = turns.getFirst().work();
    Reservation only = view.reservations().all().getFirst();
    boolean holdsAllBack =
        only.waits()
            && only.owner().equals(first.owner())
            && only.estimate() == null
            && !first.shape().hasTimeLimit()
            && queue.scope(view) == PreemptionOptions.Scope.NONE
            && turns.stream()
                .allMatch(turn ->
                    turn.work().share().equals(first.share())
                        && turn.shortage() != Turn.Shortage.QUOTA);
    // A move that is due waits for the next renewal.
    long move = only.moveAfter(now - Reservation.LIFETIME.toMillis() / 2);
    return holdsAllBack ? Math.max(now + ECHO_MILLIS, move) : now + ECHO_MILLIS;
  }
}
