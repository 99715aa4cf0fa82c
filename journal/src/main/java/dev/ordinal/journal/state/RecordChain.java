package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.JournalRecord;

/** Checks that records continue a journal: without a gap, and with its chain of digests (I12). */
public final class RecordChain {
  private final Digests digests = new Digests();
  private long order;
  private Digest digest;

  /** Begins after {@code order}, through which the journal has {@code digest}. */
  public RecordChain(long order, Digest digest) {
    this.order = order;
    this.digest = digest;
  }

  /** Throws {@link IllegalArgumentException} unless {@code next} is the next record. */
  public void add(JournalRecord next) {
    if (next.order() != order + 1) {
      throw new IllegalArgumentException(
          "order ID %d follows order ID %d".formatted(next.order(), order));
    }
    if (!isContinuedBy(next)) {
      throw new IllegalArgumentException(
          "the record of order ID %d does not match its digest".formatted(next.order()));
    }
    order = next.order();
    digest = next.digest();
  }

  /** Whether the digest of {@code next} follows from this chain's. */
  public boolean isContinuedBy(JournalRecord next) {
    return digests.ofRecord(digest, next.order(), next.effects()).equals(next.digest());
  }

  public long order() {
    return order;
  }

  public Digest digest() {
    return digest;
  }
}
