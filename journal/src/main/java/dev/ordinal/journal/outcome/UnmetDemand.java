package dev.ordinal.journal.outcome;

import dev.ordinal.journal.transaction.Key;

/**
 * A demand that too few candidates could meet.
 *
 * @param demand its index among those of {@code row}
 * @param taken by how much the transaction itself had raised the use that is exhausted
 */
public record UnmetDemand(Key row, int demand, int alternative, Candidates failed, long taken) {
  /** How many candidates had each problem. */
  public record Candidates(int exhausted, int closed, int missing) {
    public Candidates plus(Candidates other) {
      return new Candidates(
          exhausted + other.exhausted, closed + other.closed, missing + other.missing);
    }

    /** The problem to report. Exhaustion comes first, because it tells a scheduler to preempt. */
    public PoolProblem mainProblem() {
      if (exhausted > 0) {
        return PoolProblem.EXHAUSTED;
      }
      return closed > 0 ? PoolProblem.CLOSED : PoolProblem.MISSING;
    }
  }

  /** The same demand as a part of its group. */
  public UnmetDemand with(int inAlternative, Candidates failedInGroup) {
    return new UnmetDemand(row, demand, inAlternative, failedInGroup, taken);
  }
}
