package dev.ordinal.client.internal.wire;

import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.PoolRefusal.Problem;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.proto.store.v1.PoolProblem;
import dev.ordinal.proto.store.v1.UnmetDemand;
import java.util.Optional;

/** Decodes why the store has refused a group. */
public final class RefusalCodec {
  private RefusalCodec() {}

  public static Refusal refusal(dev.ordinal.proto.store.v1.Refusal message) {
    RefusalReason reason = reason(message);
    return new Refusal(reason, message.hasText() ? message.getText() : reason.toString());
  }

  private static RefusalReason reason(dev.ordinal.proto.store.v1.Refusal message) {
    OrderId order = OrderId.of(message.getOrder());
    long session = message.getSession();
    return switch (message.getKind()) {
      case PHANTOM -> new RefusalReason.RangeChanged(range(message), order, session);
      case JOURNAL_MOVED -> new RefusalReason.JournalMoved(order, session);
      case RANGE_TOO_LARGE -> new RefusalReason.RangeTooLarge(range(message));
      case LEASE_ENDED -> new RefusalReason.LeaseEnded();
      case LEASE_FULL -> new RefusalReason.LeaseFull();
      default ->
          message.getKey().isEmpty()
              ? new RefusalReason.Unrecognized()
              : onKey(Internals.key(message.getKey()), order, message);
    };
  }

  private static RefusalReason onKey(
      Key key, OrderId order, dev.ordinal.proto.store.v1.Refusal message) {
    long shortfall = message.getShortfall();
    long present = message.getPresent();
    return switch (message.getKind()) {
      case WRITE -> new RefusalReason.Written(key, order, message.getSession());
      case DELETE -> new RefusalReason.Deleted(key, order, message.getSession());
      case BOUND -> new RefusalReason.OutOfBounds(key, shortfall, present);
      case GUARD ->
          shortfall == 0
              ? new RefusalReason.GuardFailed(key)
              : new RefusalReason.CounterGuardFailed(key, shortfall, present);
      case NOT_A_COUNTER -> new RefusalReason.NotACounter(key);
      case IS_A_COUNTER -> new RefusalReason.IsACounter(key);
      case COUNTER_EXISTS -> new RefusalReason.CounterExists(key);
      case INITIAL_OUT_OF_BOUNDS -> new RefusalReason.ValueExcluded(key, present);
      case POOL ->
          new PoolRefusal(
              problem(message.getPoolProblem()),
              key,
              message.getDimension(),
              shortfall,
              present,
              message.hasUnmet() ? Optional.of(unmet(message.getUnmet())) : Optional.empty(),
              message.getHoldersList().stream().map(Internals::key).toList());
      default -> new RefusalReason.Unrecognized();
    };
  }

  private static Problem problem(PoolProblem problem) {
    return switch (problem) {
      case POOL_EXHAUSTED -> Problem.EXHAUSTED;
      case POOL_CLOSED -> Problem.CLOSED;
      case POOL_MISSING -> Problem.MISSING;
      case POOL_OVERWRITTEN -> Problem.OVERWRITTEN;
      case POOL_KEY_EXISTS -> Problem.KEY_EXISTS;
      case POOL_IN_USE -> Problem.IN_USE;
      case POOL_BELOW_USE -> Problem.BELOW_USE;
      case POOL_LEASE_FULL -> Problem.LEASE_FULL;
      case POOL_TOO_MANY_CHANGES -> Problem.TOO_MANY_CHANGES;
      case POOL_TOO_LARGE -> Problem.TOO_LARGE;
      case POOL_ROW_FULL -> Problem.ROW_FULL;
      case POOL_ENDLESS_RESERVATION -> Problem.ENDLESS_RESERVATION;
      case POOL_PROBLEM_UNSPECIFIED, UNRECOGNIZED -> Problem.UNRECOGNIZED;
    };
  }

  private static PoolRefusal.UnmetDemand unmet(UnmetDemand message) {
    return new PoolRefusal.UnmetDemand(
        Internals.key(message.getRow()),
        message.getDemand(),
        message.getAlternative(),
        message.getExhausted(),
        message.getTooSmall(),
        message.getReserved(),
        message.getClosed(),
        message.getMissing(),
        message.getLack().getCapacity(),
        message.getTaken());
  }

  /** The store leaves out a range that is too long. All keys then stand in for it. */
  private static KeyRange range(dev.ordinal.proto.store.v1.Refusal message) {
    if (!message.hasRangeEnd()) {
      return KeyRange.all();
    }
    Key first =
        message.getKey().isEmpty() ? KeyRange.all().start() : Internals.key(message.getKey());
    return message.getRangeEnd().isEmpty()
        ? KeyRange.from(first)
        : KeyRange.between(first, Internals.key(message.getRangeEnd()));
  }
}
