package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.InvariantViolation;

/** Something that must never happen has happened. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String invariant;

  /** {@code detail} says which values contradict the property. */
  public Violation(String invariant, String detail) {
    super(invariant + ": " + detail);
    this.invariant = invariant;
  }

  /** What ended the run was not a check of the simulator but {@code cause}, thrown by the core. */
  public Violation(String invariant, RuntimeException cause) {
    super(
        (cause instanceof InvariantViolation own ? own.claim() : invariant) + ": " + cause, cause);
    this.invariant =
        cause instanceof InvariantViolation violation
            ? violation.claim()
            : cause.toString().replaceAll("\\d+", "#");
  }

  /** Which property it is, whatever the values: two violations of one name are alike. */
  public String invariant() {
    return invariant;
  }
}
