package dev.ordinal.client;

import dev.ordinal.proto.store.v1.PoolProblem;
import java.util.List;
import java.util.Optional;

/** A {@link PoolRefusal} with the store's explanation. {@link Outcome#poolDiagnosis} returns it. */
public final class PoolDiagnosis {
  private final PoolRefusal refusal;
  private final dev.ordinal.proto.store.v1.Refusal message;

  PoolDiagnosis(PoolRefusal refusal, dev.ordinal.proto.store.v1.Refusal message) {
    this.refusal = refusal;
    this.message = message;
  }

  /** The problem, and the pool that has it. */
  public PoolRefusal refusal() {
    return refusal;
  }

  /** The demand that failed; empty for other problems, and below feature level 0.8. */
  public Optional<UnmetDemand> unmetDemand() {
    if (!message.hasUnmet()) {
      return Optional.empty();
    }
    var unmet = message.getUnmet();
    return Optional.of(
        new UnmetDemand(
            Key.of(unmet.getRow()),
            unmet.getDemand(),
            unmet.getAlternative(),
            unmet.getExhausted(),
            unmet.getClosed(),
            unmet.getMissing(),
            unmet.getTaken()));
  }

  /**
   * How many of the exhausted candidates would be too small even if they were empty. It is 0 below
   * feature level 0.9.
   */
  public int tooSmallCandidates() {
    return message.getUnmet().getTooSmall();
  }

  /** How many of the other exhausted candidates had a reservation. */
  public int reservedCandidates() {
    return message.getUnmet().getReserved();
  }

  /**
   * Whether waiting cannot help an unmet demand, because each candidate is too small or missing.
   */
  public boolean neverFits() {
    var unmet = message.getUnmet();
    return message.hasUnmet()
        && unmet.getClosed() == 0
        && unmet.getExhausted() == unmet.getTooSmall();
  }

  /** The capacity in the refusal's pool and dimension; 0 if the store has not told it. */
  long capacity() {
    return message.getUnmet().getLack().getCapacity();
  }

  /** For {@link PoolRefusal.Problem#IN_USE}, up to three holders that the caller may read. */
  public List<Key> holders() {
    return message.getHoldersList().stream().map(Key::of).toList();
  }

  /**
   * Whether the pool would exceed its limit on dimensions or bytes, or a use would reach 2^63. The
   * problem is then {@link PoolRefusal.Problem#UNRECOGNIZED}.
   */
  public boolean isPoolTooLarge() {
    return message.getPoolProblem() == PoolProblem.POOL_TOO_LARGE;
  }

  /** The store's explanation for people. Its wording may change. */
  @Override
  public String toString() {
    return message.getText().isEmpty() ? refusal.toString() : message.getText();
  }
}
