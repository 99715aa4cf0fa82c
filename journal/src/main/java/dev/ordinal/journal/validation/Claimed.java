package dev.ordinal.journal.validation;

import dev.ordinal.journal.transaction.Bounds;

/**
 * The sum of all claims on one counter. A claim is an addition that is undone when its lease ends.
 * Any set of leases may end at any time, so the counter keeps enough distance from its bounds to
 * undo them all. This is escrow (O'Neil, "The Escrow Transactional Method", 1986).
 *
 * <p>Invariant of a counter: {@code low + raised ≤ value ≤ high - lowered} (I26). Both numbers are
 * unsigned, for they may be as far apart as bounds are.
 *
 * @param raised how far the counter falls if all leases end that have raised it
 * @param lowered how far it rises if all end that have lowered it
 */
public record Claimed(long raised, long lowered) {
  public static final Claimed NOTHING = new Claimed(0, 0);

  /** What the claims have added to the counter's value, modulo 2^64. */
  public long net() {
    return raised - lowered;
  }

  /** The sum after one lease has changed its claim from {@code before} to {@code after}. */
  public Claimed with(long before, long after) {
    return new Claimed(
        raised - Math.max(before, 0) + Math.max(after, 0),
        lowered + Math.min(before, 0) - Math.min(after, 0));
  }

  /**
   * What is left of {@code bounds} for the value itself; they must be wide enough for the claims.
   */
  Bounds within(Bounds bounds) {
    return new Bounds(bounds.low() + raised, bounds.high() - lowered);
  }

  /** Whether {@code bounds} admit a counter at {@code value}, whichever leases end. */
  boolean fits(long value, Bounds bounds) {
    return bounds.admit(value - raised) && bounds.admit(value + lowered);
  }
}
