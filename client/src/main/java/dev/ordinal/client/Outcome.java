package dev.ordinal.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a transaction. On Java 21 and later a {@code switch} over it needs no default; on
 * Java 17 {@link #match} does the same.
 *
 * <p>Only {@link Committed} took effect. {@link Unknown} may have, or may still. All others did not
 * and will not.
 */
public sealed interface Outcome {
  /** Calls the case's own method, and returns what it returns. */
  <R> R match(Cases<R> cases);

  default boolean isCommitted() {
    return this instanceof Committed;
  }

  /**
   * This outcome if the transaction took effect.
   *
   * @throws NotCommittedException otherwise, with the outcome
   */
  default Committed orThrow() {
    if (this instanceof Committed committed) {
      return committed;
    }
    throw new NotCommittedException(this);
  }

  /** The details, if a pool made the store refuse the entry {@code group} of {@code groups()}. */
  default Optional<PoolRefusal> poolRefusal(int group) {
    return poolDiagnosis(group).map(PoolDiagnosis::refusal);
  }

  /** As {@link #poolRefusal}, with the row, the demand and the store's explanation. */
  default Optional<PoolDiagnosis> poolDiagnosis(int group) {
    return Optional.empty();
  }

  /** It took effect at {@code order}; {@code groups} in the order of the transaction's. */
  record Committed(OrderId order, List<GroupOutcome> groups) implements Outcome {
    public Committed {
      groups = GroupOutcomes.copyOf(groups);
    }

    /** For each row that an accepted group has allocated for, the pool of each allocation. */
    public Map<Key, List<Key>> placements() {
      return groups instanceof GroupOutcomes known ? known.placements() : Map.of();
    }

    /** The pool of the first demand of {@code row}; empty if this transaction gave it none. */
    public Optional<Key> poolOf(Key row) {
      List<Key> pools = placements().getOrDefault(row, List.of());
      return pools.isEmpty() ? Optional.empty() : Optional.of(pools.get(0));
    }

    @Override
    public Optional<PoolDiagnosis> poolDiagnosis(int group) {
      return GroupOutcomes.poolDiagnosis(groups, group);
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.committed(this);
    }
  }

  /**
   * Fewer groups were accepted than the policy requires, and nothing took effect.
   *
   * @param groups in the order of the transaction's groups; with {@link ClientBuilder#unary}, only
   *     the refused ones, at most 16
   * @param currentOrder the last order ID when it was validated
   */
  record Refused(List<GroupOutcome> groups, OrderId currentOrder) implements Outcome {
    public Refused {
      groups = GroupOutcomes.copyOf(groups);
    }

    @Override
    public Optional<PoolDiagnosis> poolDiagnosis(int group) {
      return GroupOutcomes.poolDiagnosis(groups, group);
    }

    public List<Refusal> refusals() {
      return groups.stream()
          .filter(GroupOutcome.Refused.class::isInstance)
          .map(group -> ((GroupOutcome.Refused) group).refusal())
          .toList();
    }

    /** Whether a read is stale, so that a retry with new reads can succeed. */
    public boolean isConflict() {
      return refusals().stream().anyMatch(Refusal::isConflict);
    }

    /** The highest order ID that it conflicts with. A retry must read at this one or later. */
    public OrderId beatenAt() {
      return refusals().stream().map(Refusal::order).reduce(OrderId.NONE, OrderId::max);
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.refused(this);
    }
  }

  /**
   * Its snapshot is older than {@code horizon}, the oldest that can still be validated. Read again.
   */
  record TooOld(OrderId horizon, OrderId currentOrder) implements Outcome {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.tooOld(this);
    }
  }

  /** Its snapshot lies beyond the last order ID, or belongs to another history than the store's. */
  record OutOfRange(OrderId currentOrder, HistoryId history) implements Outcome {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.outOfRange(this);
    }
  }

  /** It breaks a rule or a limit, and was not validated. */
  record Invalid(String reason) implements Outcome {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.invalid(this);
    }
  }

  /**
   * It never entered the store's log: there was no leader or too much load until its deadline, the
   * store is full, or the client was closed.
   */
  record NotAccepted(String reason) implements Outcome {
    /**
     * A released record cannot get another component, so the reason of a full store begins with
     * this marker. The client sets it from the store's error code, whatever the store's text is.
     */
    private static final String STORE_FULL = "the store is full";

    static NotAccepted storeFull(String text) {
      return new NotAccepted(text.startsWith(STORE_FULL) ? text : STORE_FULL + ": " + text);
    }

    /**
     * Whether the store has reached its quota. Sending the transaction again helps only after an
     * operator has freed space; {@link #reason} says how.
     */
    public boolean isStoreFull() {
      return reason.startsWith(STORE_FULL);
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.notAccepted(this);
    }
  }

  /**
   * It was sent, and no answer is known: it may have taken effect, or may still. Ask with {@link
   * OrdinalClient#queryOutcome}, or read and decide; do not simply commit it again.
   *
   * @param session 0 if it was sent without a session, then nobody can tell
   */
  record Unknown(long session, long sequence, String reason) implements Outcome {
    /** The ID for {@link OrdinalClient#queryOutcome}; empty if it had no session. */
    public Optional<TransactionId> transaction() {
      return session == 0 ? Optional.empty() : Optional.of(new TransactionId(session, sequence));
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.unknown(this);
    }
  }

  /** One method for each outcome. */
  interface Cases<R> {
    R committed(Committed outcome);

    R refused(Refused outcome);

    R tooOld(TooOld outcome);

    R outOfRange(OutOfRange outcome);

    R invalid(Invalid outcome);

    R notAccepted(NotAccepted outcome);

    R unknown(Unknown outcome);
  }
}
