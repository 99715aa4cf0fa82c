package dev.ordinal.client;

import java.time.Duration;

/**
 * The consistency level of a snapshot, which selects its order ID. Every replica can serve every
 * level.
 */
public sealed interface Consistency {
  /** A linearizable read: it sees every commit acknowledged before it began. */
  static Consistency linearizable() {
    return new Linearizable();
  }

  /**
   * Bounded staleness: the read sees every commit acknowledged at least {@code ageMax} before it
   * began. A replica can usually answer alone, even without a leader, while its state is that
   * fresh.
   */
  static Consistency bounded(Duration ageMax) {
    return bounded(ageMax, 0);
  }

  /**
   * As {@link #bounded(Duration)}, but the read may miss the last {@code missingMax} of those
   * commits.
   */
  static Consistency bounded(Duration ageMax, long missingMax) {
    return new Bounded(ageMax, missingMax);
  }

  /** The latest state of the replica that answers: the cheapest level, with unbounded staleness. */
  static Consistency latest() {
    return new Latest();
  }

  /** Reads at exactly this order ID, and waits if the replica has not applied it yet. */
  static Consistency at(OrderId order) {
    return new At(order);
  }

  /** See {@link Consistency#linearizable()}. */
  record Linearizable() implements Consistency {}

  /**
   * See {@link Consistency#bounded(Duration, long)}.
   *
   * @param ageMax 0 or more, rounded down to milliseconds
   * @param missingMax 0 or more
   */
  record Bounded(Duration ageMax, long missingMax) implements Consistency {
    public Bounded {
      if (ageMax.isNegative() || missingMax < 0) {
        throw new IllegalArgumentException(
            "a bound must be 0 or more, was %s and %d order IDs".formatted(ageMax, missingMax));
      }
    }
  }

  /** See {@link Consistency#latest()}. */
  record Latest() implements Consistency {}

  /** See {@link Consistency#at(OrderId)}. */
  record At(OrderId order) implements Consistency {}
}
