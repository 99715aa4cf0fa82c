package dev.ordinal.client;

import java.util.List;

/**
 * The result of a {@link ConditionalTransaction}.
 *
 * <p>Its {@link #outcome} is {@link Outcome.Committed} whichever path it took, even if it changed
 * nothing. It is {@link Outcome.Refused} if a write on that path failed, and then nothing was
 * written. The other methods throw {@link NotCommittedException} unless it is committed, so that a
 * failure is never mistaken for a condition that did not hold.
 */
public final class Evaluation {
  private final Outcome outcome;
  private final List<Boolean> path;
  private final boolean changed;

  Evaluation(Outcome outcome, List<Boolean> path, boolean changed) {
    this.outcome = outcome;
    this.path = List.copyOf(path);
    this.changed = changed;
  }

  /**
   * Whether it took effect. If it is {@link Outcome.Unknown}, ask {@link
   * OrdinalClient#queryEvaluation}.
   */
  public Outcome outcome() {
    return outcome;
  }

  /** Whether the conditions of the first branch held; true if there is no branch. */
  public boolean succeeded() {
    return path().isEmpty() || path.getFirst();
  }

  /** For each branch that was reached, depth first, whether its conditions held. */
  public List<Boolean> path() {
    outcome.orThrow();
    return path;
  }

  /** Whether it changed a key. Only then did it get an order ID, and a record in the journal. */
  public boolean changed() {
    outcome.orThrow();
    return changed;
  }

  /** Its own order ID if it {@link #changed} a key; otherwise the last one, which it saw. */
  public OrderId order() {
    return outcome.orThrow().order();
  }

  @Override
  public String toString() {
    return outcome.isCommitted()
        ? "Evaluation[order=%s, path=%s, changed=%b]".formatted(order(), path, changed)
        : "Evaluation[%s]".formatted(outcome);
  }
}
