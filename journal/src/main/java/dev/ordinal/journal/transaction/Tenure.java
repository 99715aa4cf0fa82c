package dev.ordinal.journal.transaction;

/** The lifetime of a value, unless its key is overwritten first. */
public sealed interface Tenure {
  Tenure FOREVER = new Forever();

  record Forever() implements Tenure {}

  /** Until {@code lease} ends; the put is refused if it has ended. */
  record Leased(long lease) implements Tenure {
    public Leased {
      Numbers.requireWithin("a lease", lease, 1, Long.MAX_VALUE);
    }
  }

  /** A time to live, in replicated time. The row gets a deadline, and counts as no lease. */
  record Limited(long ttlMillis) implements Tenure {
    public Limited {
      Numbers.requireTtl(ttlMillis);
    }
  }
}
