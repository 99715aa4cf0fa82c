package dev.ordinal.client;

import com.google.common.base.Joiner;

/** Thrown by {@link Outcome#orThrow} for a transaction that is not known to have taken effect. */
public final class NotCommittedException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final transient Outcome outcome;

  /** An exception for {@code outcome}. */
  public NotCommittedException(Outcome outcome) {
    super(describe(outcome));
    this.outcome = outcome;
  }

  private static String describe(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Refused refused ->
          "not committed: refused: " + Joiner.on("; ").join(refused.refusals());
      case Outcome.Unknown(var transaction, String reason) ->
          "outcome unknown, it may have committed: %s; before you commit it again, %s"
              .formatted(
                  reason,
                  transaction
                      .map(id ->
                          "ask queryOutcome for session %d, sequence %d"
                              .formatted(id.session(), id.sequence()))
                      .orElse("read its keys"));
      default -> "not committed: " + outcome;
    };
  }

  /** What is known of the transaction. */
  public Outcome outcome() {
    return outcome;
  }
}
