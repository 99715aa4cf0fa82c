package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a reservation gains nothing. Each move makes it more patient, so it cannot keep
 * giving up just before a long task ends.
 */
final class Stall {
  private static final long FIRST_PATIENCE_MILLIS = 5_000;
  private static final int LEFT_MAX = 64;

  private long patienceMillis = FIRST_PATIENCE_MILLIS;
  private double leastShortfall;
  private long gainedAt;
  private long dueAt;
  private @Nullable SequencedSet<Key> left;

  /** Whether the next attempt looks for other pools. */
  boolean wantsMove;

  /** The reservation is new. */
  void begin(long now) {
    leastShortfall = Double.POSITIVE_INFINITY;
    gainedAt = now;
    dueAt = now + patienceMillis;
  }

  void measure(double shortfall, long now) {
    if (shortfall < leastShortfall) {
      begin(now);
      leastShortfall = shortfall;
      wantsMove = false;
    }
  }

  long gainedAt() {
    return gainedAt;
  }

  /** True at most once in each period of its patience. */
  boolean isDue(long now) {
    boolean isDue = now >= dueAt;
    dueAt = isDue ? now + patienceMillis : dueAt;
    return isDue;
  }

  void moveFrom(Collection<Key> pools) {
    patienceMillis += patienceMillis / 2;
    SequencedSet<Key> all = left == null ? new LinkedHashSet<>() : left;
    pools.forEach(all::addLast);
    while (all.size() > LEFT_MAX) {
      all.removeFirst();
    }
    left = all;
  }

  boolean hasLeft(Key pool) {
    return left != null && left.contains(pool);
  }
}
