package dev.ordinal.journal.outcome;

import dev.ordinal.journal.transaction.Key;
import org.jspecify.annotations.Nullable;

/**
 * A demand that too few candidates could meet.
 *
 * @param demand its index among those of {@code row}
 * @param taken by how much the transaction itself had raised the use that is exhausted
 * @param lack null unless a pool is exhausted, and always below feature level 0.9
 */
public record UnmetDemand(
    Key row, int demand, int alternative, Candidates failed, long taken, @Nullable Lack lack) {
  /** The exhausted pool, in the dimension of the refusal. A reservation may be in any dimension. */
  public record Lack(long needed, long capacity, boolean isReserved) {}

  /**
   * How many candidates had each problem. The last two counts are parts of the first, and are 0
   * below feature level 0.9.
   */
  public record Candidates(int exhausted, int closed, int missing, int tooSmall, int reserved) {
    public static final Candidates NONE = new Candidates(0, 0, 0, 0, 0);

    public Candidates plus(Candidates other) {
      return new Candidates(
          exhausted + other.exhausted,
          closed + other.closed,
          missing + other.missing,
          tooSmall + other.tooSmall,
          reserved + other.reserved);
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
    return new UnmetDemand(row, demand, inAlternative, failedInGroup, taken, lack);
  }
}
