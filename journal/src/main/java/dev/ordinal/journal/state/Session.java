package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Ownership;
import java.util.List;

/** An open session. Owned by {@link Sessions}. */
final class Session {
  /** The weights by which sessions count towards their bound. Outcomes depend on them. */
  private static final long SESSION_BYTES = 448;

  static final long SEQUENCE_BYTES = 16;

  private final SessionHeader opened;
  private final long owner;
  private final SequenceSet recorded = new SequenceSet();
  private long acknowledgedThrough;
  private long touchedSlot;
  private long deadlineMillis;

  Session(SessionHeader header, List<Long> recorded) {
    this.opened = header;
    this.owner = Ownership.ofSession(header.name());
    recorded.forEach(this.recorded::add);
    this.acknowledgedThrough = header.acknowledgedThrough();
    this.touchedSlot = header.touchedSlot();
    this.deadlineMillis = header.deadlineMillis();
  }

  SessionHeader header() {
    return new SessionHeader(
        opened.id(),
        opened.nonce(),
        opened.name(),
        opened.ttlMillis(),
        acknowledgedThrough,
        touchedSlot,
        deadlineMillis);
  }

  long id() {
    return opened.id();
  }

  /** The owner ID that it is accounted to. */
  long owner() {
    return owner;
  }

  long nonce() {
    return opened.nonce();
  }

  long touchedSlot() {
    return touchedSlot;
  }

  long deadlineMillis() {
    return deadlineMillis;
  }

  void touch(long slot) {
    touchedSlot = slot;
    deadlineMillis = Deadlines.UNSETTLED;
  }

  void settle(long clockMillis) {
    deadlineMillis = Math.addExact(clockMillis, opened.ttlMillis());
  }

  long acknowledgedThrough() {
    return acknowledgedThrough;
  }

  void acknowledge(long through) {
    acknowledgedThrough = Math.max(acknowledgedThrough, through);
  }

  /** What it counts towards the bound on the heap. */
  long bytes() {
    return SESSION_BYTES + opened.name().length() + SEQUENCE_BYTES * recorded.size();
  }

  /** The sequences whose outcome is kept. */
  SequenceSet recorded() {
    return recorded;
  }
}
