package dev.ordinal.chaos.history;

/** Something in a history that cannot be if the store keeps its promises. */
public record Anomaly(Kind kind, String detail) {
  /** Of which promise; those of a judge stand together. */
  public enum Kind {
    /** An order ID is missing in the journal, or comes twice. */
    ORDER_NOT_DENSE,
    /** The journal holds a transaction that nobody sent. */
    INVENTED,
    /** A transaction stands in the journal more than once. */
    TWICE,
    /** A transaction took effect although it did not fit: something it read had changed, say. */
    MISFIT,
    /** A transaction did something else than it was asked to. */
    WRONG_EFFECT,
    /** A client was told one thing about its transaction, the journal says another. */
    WRONG_OUTCOME,
    /** A transaction was refused though it fitted. */
    WRONG_REFUSAL,
    /** A read shows something else than the journal makes of its order ID. */
    WRONG_READ,
    /** A transaction on a partial mirror did not read the state of its order ID. */
    WRONG_MIRROR_READ,
    /** A watch did not show the pools of its order ID. */
    WRONG_POOL_VIEW,
    /** Something does not know what was known to a client before it began. */
    OUTDATED,
    /** The store ended something that does not end by itself, too early, or only a part of it. */
    WRONG_END,
    /** A subscriber was not told what the journal says, each thing once. */
    WRONG_SUBSCRIPTION,

    /** Rows hold more of a pool than it has, or a part that it offers as free. */
    ALLOCATED_TWICE,
    /** A pool counts something as used that no row holds. */
    LEAKED,
    /** The placer has placed a call again, without undoing its first placement. */
    PLACED_TWICE,
    /** The rows of a call are not what it asked for, or not what its answer says. */
    WRONG_PLACEMENT,
    /** The tasks of the placer and its rival take more than a pool has. */
    OVERBOOKED,
    /** A waiting call was placed before an equal one whose turn it was. */
    OVERTAKEN,
    /** A reservation exists although all calls have been answered. */
    RESERVATION_LEFT,

    /** Two reads of one list contradict each other in its order. */
    INCOMPATIBLE_ORDER,
    /** An element stands in a list twice. */
    DUPLICATE_ELEMENT,
    /** An element in a list was appended by nobody. */
    GARBAGE_READ,
    /** An element was read that was appended by a transaction without effect. */
    G1A_ABORTED_READ,
    /** A list was read with some, not all, of what one transaction appended to it. */
    G1B_INTERMEDIATE_READ,
    /** Writes of some transactions each come before the others'. */
    G0_WRITE_CYCLE,
    /** Some transactions each depend on what the others wrote. */
    G1C_CIRCULAR_INFORMATION_FLOW,
    /** One transaction missed what another did, which comes before it otherwise. */
    G_SINGLE,
    /** Some transactions missed what the others did. */
    G2_ITEM,
    /** As {@link #G0_WRITE_CYCLE}, counting what was over before something else began. */
    G0_REALTIME,
    /** As {@link #G1C_CIRCULAR_INFORMATION_FLOW}, with time. */
    G1C_REALTIME,
    /** As {@link #G_SINGLE}, with time: a stale read. */
    G_SINGLE_REALTIME,
    /** As {@link #G2_ITEM}, with time. */
    G2_ITEM_REALTIME,

    /** What clients saw of one key fits into no order of their operations. */
    NOT_LINEARIZABLE,
    /** It was not found out within the bound whether there is such an order. */
    UNDECIDED;

    Guarantee violates() {
      return switch (this) {
        case ORDER_NOT_DENSE, INVENTED, MISFIT, WRONG_EFFECT -> Guarantee.SERIALIZABILITY;
        case TWICE -> Guarantee.AT_MOST_ONCE;
        case WRONG_OUTCOME -> Guarantee.DURABILITY;
        case WRONG_REFUSAL -> Guarantee.JUSTIFIED_REFUSALS;
        case WRONG_READ -> Guarantee.SNAPSHOTS;
        case WRONG_MIRROR_READ -> Guarantee.MIRROR_SNAPSHOTS;
        case WRONG_POOL_VIEW -> Guarantee.WATCH_SNAPSHOTS;
        case OUTDATED -> Guarantee.REAL_TIME;
        case WRONG_END -> Guarantee.EXPIRY;
        case WRONG_SUBSCRIPTION -> Guarantee.SUBSCRIPTIONS;
        case ALLOCATED_TWICE, LEAKED -> Guarantee.POOLS;
        case PLACED_TWICE, WRONG_PLACEMENT, OVERBOOKED, OVERTAKEN, RESERVATION_LEFT ->
            Guarantee.PLACER;
        case INCOMPATIBLE_ORDER,
            DUPLICATE_ELEMENT,
            GARBAGE_READ,
            G1A_ABORTED_READ,
            G1B_INTERMEDIATE_READ,
            G0_WRITE_CYCLE,
            G1C_CIRCULAR_INFORMATION_FLOW,
            G_SINGLE,
            G2_ITEM,
            G0_REALTIME,
            G1C_REALTIME,
            G_SINGLE_REALTIME,
            G2_ITEM_REALTIME ->
            Guarantee.LISTS;
        case NOT_LINEARIZABLE, UNDECIDED -> Guarantee.REGISTERS;
      };
    }
  }

  @Override
  public String toString() {
    return kind + ": " + detail;
  }
}
