package dev.ordinal.engine.preemption;

import dev.ordinal.common.Host;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Keeps the renewals of waiting reservations that are due only because the wall clock has jumped,
 * as it does at each event of a replay. The lease of such a row is still fresh, so the row needs no
 * write. For one thread.
 */
final class EarlyRenewals {
  private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long JUMP_MILLIS = Duration.ofSeconds(30).toMillis();
  private static final int OWNERS_MAX = 64;

  private final Host host;

  /** Holds the last write of each owner, the oldest first. */
  private final SequencedMap<String, Write> writes = new LinkedHashMap<>();

  /** A write has the times of both of the host's clocks. */
  private record Write(Reservation stored, Reservation renewed, long millis, long nanos) {}

  EarlyRenewals(Host host) {
    this.host = host;
  }

  /** Takes a plan that has been committed. */
  void note(String owner, PreemptionPlan plan) {
    writes.remove(owner);
    if (plan.written().size() == 1 && plan.written().getFirst().waits()) {
      Reservation row = plan.written().getFirst();
      writes.put(owner, new Write(row, row, host.clock().millis(), host.nanoTime()));
    }
    if (writes.size() > OWNERS_MAX) {
      writes.pollFirstEntry();
    }
  }

  /** Returns the stored reservations, with the renewal of this owner. */
  Reservations addedTo(Reservations stored, String owner) {
    Write last = writes.get(owner);
    if (last == null
        || stored.of(owner).isEmpty()
        || !stored.of(owner).getLast().equals(last.stored)) {
      writes.remove(owner);
      return stored;
    }
    return last.renewed.equals(last.stored)
        ? stored
        : stored.without(last.stored).with(last.renewed);
  }

  /** Takes the plan if it is only such a renewal, and returns whether it is. */
  boolean take(String owner, PreemptionPlan plan) {
    Write last = writes.get(owner);
    if (last == null
        || host.nanoTime() - last.nanos > FRESH_NANOS
        || host.clock().millis() - last.millis < JUMP_MILLIS
        || !plan.dropped().isEmpty()
        || plan.written().size() != 1
        || !plan.written().getFirst().id().equals(last.stored.id())) {
      return false;
    }
    writes.put(owner, new Write(last.stored, plan.written().getFirst(), last.millis, last.nanos));
    return true;
  }
}
