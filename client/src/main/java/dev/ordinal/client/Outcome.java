package dev.ordinal.client;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a transaction, for an exhaustive {@code switch}.
 *
 * <p>Only {@link Committed} took effect. {@link Unknown} may have, or may still. All others did not
 * and will not.
 */
public sealed interface Outcome {
  /** Whether it is {@link Committed}. */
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

  /**
   * The reason, if a pool made the store refuse a group. A simple transaction has only group 0.
   *
   * @param group an index into {@link Committed#groups} or {@link Refused#groups}
   */
  default Optional<PoolRefusal> poolRefusal(int group) {
    GroupOutcome outcome =
        switch (this) {
          case Committed committed when !committed.groups().isEmpty() ->
              committed.groups().get(group);
          case Refused refused -> refused.groups().get(group);
          default -> null;
        };
    return outcome instanceof Refusal(PoolRefusal pool, _) ? Optional.of(pool) : Optional.empty();
  }

  /**
   * It took effect at {@code order}.
   *
   * @param groups in the order of the transaction's groups. A {@link Policy} may allow refused ones
   * @param placements for each row that an accepted group has allocated for, the pool of each
   *     allocation
   */
  record Committed(OrderId order, List<GroupOutcome> groups, Map<Key, List<Key>> placements)
      implements Outcome {
    /** Copies the collections. */
    public Committed {
      groups = List.copyOf(groups);
      placements = ImmutableMap.copyOf(placements);
    }

    /** The pool of the first demand of {@code row}; empty if this transaction gave it none. */
    public Optional<Key> poolOf(Key row) {
      List<Key> pools = placements.getOrDefault(row, List.of());
      return pools.isEmpty() ? Optional.empty() : Optional.of(pools.getFirst());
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
    /** Copies the list. */
    public Refused {
      groups = List.copyOf(groups);
    }

    /** An entry for each refused group. */
    public List<Refusal> refusals() {
      return groups.stream().filter(Refusal.class::isInstance).map(Refusal.class::cast).toList();
    }

    /** Whether a read is stale, so that a retry with new reads can succeed. */
    public boolean isConflict() {
      return refusals().stream().anyMatch(Refusal::isConflict);
    }

    /** The highest order ID that it conflicts with. A retry must read at this one or later. */
    public OrderId beatenAt() {
      OrderId highest = OrderId.NONE;
      for (GroupOutcome group : groups) {
        if (group instanceof Refusal(RefusalReason.Conflict conflict, _)) {
          highest = highest.max(conflict.order());
        }
      }
      return highest;
    }
  }

  /**
   * Its snapshot is older than {@code horizon}, the oldest that can still be validated. Read again.
   */
  record TooOld(OrderId horizon, OrderId currentOrder) implements Outcome {}

  /** Its snapshot lies beyond the last order ID, or belongs to another history than the store's. */
  record OutOfRange(OrderId currentOrder, HistoryId history) implements Outcome {}

  /** It breaks a rule or a limit, or its caller lacks a right. It was not validated. */
  record Invalid(String reason) implements Outcome {}

  /**
   * It never entered the store's log.
   *
   * @param reason for people; its wording may change
   */
  record NotAccepted(Cause cause, String reason) implements Outcome {
    /** What kept a transaction out, which determines the remedy. */
    public enum Cause {
      /** There was no leader, or too much load, until its deadline. Try again later. */
      UNAVAILABLE,
      /** The client has {@link ClientBuilder#outstandingMax} transactions. Wait for some. */
      TOO_MANY_PENDING,
      /** The store has reached its quota. An operator must free space, as the reason says. */
      STORE_FULL,
      /** The store gives this client no session, for example because it has no rights. */
      NO_SESSION,
      /** It is {@link Transaction#afterPrevious}, but did not directly follow that one. */
      CHAIN_BROKEN,
      /** The client was closed. */
      CLOSED
    }

    /** Whether the cause is {@link Cause#STORE_FULL}. */
    public boolean isStoreFull() {
      return cause == Cause.STORE_FULL;
    }
  }

  /**
   * It was sent, and no answer is known: it may have taken effect, or may still. Ask with {@link
   * OrdinalClient#queryOutcome}, or read and decide; do not simply commit it again.
   *
   * @param transaction the ID to ask for. Empty if it had no session, or the wait was interrupted
   * @param reason for people; its wording may change
   */
  record Unknown(Optional<TransactionId> transaction, String reason) implements Outcome {}
}
