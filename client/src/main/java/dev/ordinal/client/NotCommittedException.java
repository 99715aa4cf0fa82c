package dev.ordinal.client;

/** Thrown by {@link Outcome#orThrow} for a transaction that is not known to have taken effect. */
public final class NotCommittedException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final transient Outcome outcome;

  NotCommittedException(Outcome outcome) {
    super(describe(outcome));
    this.outcome = outcome;
  }

  private static String describe(Outcome outcome) {
    if (!(outcome instanceof Outcome.Unknown unknown)) {
      return "not committed: " + outcome;
    }
    String remedy =
        unknown.transaction().isPresent()
            ? "ask queryOutcome for session %d, sequence %d"
                .formatted(unknown.session(), unknown.sequence())
            : "read its keys";
    return "outcome unknown, it may have committed: %s; before you commit it again, %s"
        .formatted(unknown.reason(), remedy);
  }

  public Outcome outcome() {
    return outcome;
  }
}
