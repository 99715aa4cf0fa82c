package dev.ordinal.consensus.core;

import java.util.Arrays;

/**
 * An invariant of the protocol is violated, by a bug here or in a peer, or by faulty memory. The
 * process must stop. Its disk stays as the last durable write left it.
 */
public final class InvariantViolation extends IllegalStateException {
  private static final long serialVersionUID = 1;

  private final String claim;

  public InvariantViolation(String claim, Object... values) {
    super(claim + " does not hold: " + Arrays.asList(values));
    this.claim = claim;
  }

  /** The violated invariant, without the values. */
  public String claim() {
    return claim;
  }

  /** Throws unless {@code holds}; {@code claim} names the two values in their order. */
  static void check(boolean holds, String claim, long first, long second) {
    if (!holds) {
      throw new InvariantViolation(claim, first, second);
    }
  }
}
