package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.proto.store.v1.NotAccepted;
import dev.ordinal.proto.store.v1.PoolProblem;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the store's replies to commits. */
final class OutcomeCodec {
  private static final List<GroupOutcome> FIRST = List.of(new GroupOutcome.Accepted(0));

  private OutcomeCodec() {}

  /** The outcome of a transaction of one group, whose first alternative was taken. */
  static Outcome.Committed committedFirst(long order) {
    return new Outcome.Committed(OrderId.of(order), FIRST);
  }

  static CommitAnswer answer(TaggedOutcome tagged) {
    return switch (tagged.getResultCase()) {
      case OUTCOME -> answer(tagged.getOutcome());
      case NOT_ACCEPTED -> notAccepted(tagged.getNotAccepted());
      case UNDETERMINED -> new CommitAnswer.Undetermined();
      case RESULT_NOT_SET -> new CommitAnswer.Lost("the reply has no result");
    };
  }

  private static CommitAnswer notAccepted(NotAccepted message) {
    String reason =
        message.getMessage().isEmpty() ? message.getReason().name() : message.getMessage();
    return switch (message.getReason()) {
      case INVALID -> new CommitAnswer.Final(new Outcome.Invalid(reason));
      case OVERLOADED ->
          message.getStoreFull()
              ? new CommitAnswer.Final(Outcome.NotAccepted.storeFull(reason))
              : new CommitAnswer.Overloaded(reason, message.getRetryAfterMillis());
      case NOT_LEADER, REASON_UNSPECIFIED, UNRECOGNIZED ->
          new CommitAnswer.NotLeader(
              reason, RpcStatus.address(message.getLeader()), message.getRetryAfterMillis());
    };
  }

  static CommitAnswer answer(dev.ordinal.proto.store.v1.Outcome message) {
    return switch (message.getKindCase()) {
      case SESSION_UNKNOWN ->
          new CommitAnswer.SessionLost(
              "the store does not know session " + message.getSessionUnknown().getSession());
      case SEQUENCE_FORGOTTEN ->
          new CommitAnswer.SessionLost(
              "the store has forgotten sequence " + message.getSequenceForgotten().getSequence());
      case COMMITTED, EVALUATED, REFUSED, TOO_OLD, OUT_OF_RANGE, MALFORMED ->
          new CommitAnswer.Final(outcome(message));
      case SESSION_OPENED,
          SESSION_CLOSED,
          LEASE_GRANTED,
          LEASE_EXISTS,
          LEASES_FULL,
          LEASE_UNKNOWN,
          LEASE_REVOKED,
          KEPT_ALIVE,
          RULES_CHANGED,
          SLOT_FULL,
          CLOCK_MARKED,
          TICK_OUTDATED,
          RETAINS,
          HOLD_REFUSED,
          KIND_NOT_SET ->
          new CommitAnswer.Lost("the reply is not one to a transaction: " + message.getKindCase());
    };
  }

  /** The outcome of a message that {@link #answer} takes as final. */
  private static Outcome outcome(dev.ordinal.proto.store.v1.Outcome message) {
    return switch (message.getKindCase()) {
      case COMMITTED -> committed(message.getCommitted());
      case EVALUATED -> Evaluation.outcomeOf(message.getEvaluated());
      case REFUSED ->
          new Outcome.Refused(
              new GroupOutcomes(message.getRefused().getGroupsList()),
              OrderId.of(message.getRefused().getCurrentOrder()));
      case TOO_OLD ->
          new Outcome.TooOld(
              OrderId.of(message.getTooOld().getHorizon()),
              OrderId.of(message.getTooOld().getCurrentOrder()));
      case OUT_OF_RANGE ->
          new Outcome.OutOfRange(
              OrderId.of(message.getOutOfRange().getCurrentOrder()),
              new HistoryId(message.getOutOfRange().getHistory()));
      default -> new Outcome.Invalid(message.getMalformed().getReason());
    };
  }

  static Outcome outcome(CommitReply reply) {
    return reply.hasEvaluated()
        ? Evaluation.outcomeOf(reply.getEvaluated())
        : committed(reply.getCommitted());
  }

  static Outcome.Committed committed(dev.ordinal.proto.store.v1.Committed message) {
    return new Outcome.Committed(
        OrderId.of(message.getOrder()), new GroupOutcomes(message.getGroupsList()));
  }

  static GroupOutcome group(dev.ordinal.proto.store.v1.GroupOutcome message) {
    return switch (message.getKindCase()) {
      case ALTERNATIVE -> new GroupOutcome.Accepted(message.getAlternative());
      case REFUSAL -> new GroupOutcome.Refused(refusal(message.getRefusal()));
      case KIND_NOT_SET -> new GroupOutcome.NotJudged();
    };
  }

  static Refusal refusal(dev.ordinal.proto.store.v1.Refusal message) {
    boolean isRange = message.hasRangeEnd();
    boolean isKey = !isRange && !message.getKey().isEmpty();
    return new Refusal(
        kind(message),
        isKey ? Key.of(message.getKey()) : null,
        isRange ? range(message.getKey(), message.getRangeEnd()) : null,
        OrderId.of(message.getOrder()),
        message.getSession(),
        message.getShortfall(),
        message.getPresent());
  }

  static Optional<PoolRefusal> poolRefusal(dev.ordinal.proto.store.v1.Refusal message) {
    if (!message.hasPoolProblem() || message.getKey().isEmpty()) {
      return Optional.empty();
    }
    PoolRefusal.Problem problem =
        switch (message.getPoolProblem()) {
          case POOL_EXHAUSTED -> PoolRefusal.Problem.EXHAUSTED;
          case POOL_CLOSED -> PoolRefusal.Problem.CLOSED;
          case POOL_MISSING -> PoolRefusal.Problem.MISSING;
          case POOL_OVERWRITTEN -> PoolRefusal.Problem.OVERWRITTEN;
          case POOL_KEY_EXISTS -> PoolRefusal.Problem.KEY_EXISTS;
          case POOL_IN_USE -> PoolRefusal.Problem.IN_USE;
          case POOL_BELOW_USE -> PoolRefusal.Problem.BELOW_USE;
          case POOL_LEASE_FULL -> PoolRefusal.Problem.LEASE_FULL;
          case POOL_TOO_MANY_CHANGES -> PoolRefusal.Problem.TOO_MANY_CHANGES;
          case POOL_TOO_LARGE,
              POOL_ROW_FULL,
              POOL_ENDLESS_RESERVATION,
              POOL_PROBLEM_UNSPECIFIED,
              UNRECOGNIZED ->
              PoolRefusal.Problem.UNRECOGNIZED;
        };
    return Optional.of(
        new PoolRefusal(
            problem,
            Key.of(message.getKey()),
            message.getDimension(),
            message.getShortfall(),
            message.getPresent()));
  }

  private static KeyRange range(ByteString start, ByteString end) {
    Key first = start.isEmpty() ? KeyRange.all().start() : Key.of(start);
    return end.isEmpty() ? KeyRange.from(first) : KeyRange.between(first, Key.of(end));
  }

  private static Refusal.Kind kind(dev.ordinal.proto.store.v1.Refusal message) {
    return switch (message.getKind()) {
      case WRITE -> Refusal.Kind.WRITE;
      case DELETE -> Refusal.Kind.DELETE;
      case PHANTOM -> Refusal.Kind.PHANTOM;
      case JOURNAL_MOVED -> Refusal.Kind.JOURNAL_MOVED;
      case BOUND -> Refusal.Kind.BOUND;
      case GUARD -> Refusal.Kind.GUARD;
      case NOT_A_COUNTER -> Refusal.Kind.NOT_A_COUNTER;
      case IS_A_COUNTER -> Refusal.Kind.IS_A_COUNTER;
      case COUNTER_EXISTS -> Refusal.Kind.COUNTER_EXISTS;
      case INITIAL_OUT_OF_BOUNDS -> Refusal.Kind.INITIAL_OUT_OF_BOUNDS;
      case RANGE_TOO_LARGE -> Refusal.Kind.RANGE_TOO_LARGE;
      case LEASE_ENDED -> Refusal.Kind.LEASE_ENDED;
      case LEASE_FULL -> Refusal.Kind.LEASE_FULL;
      case POOL ->
          message.getKey().isEmpty() ? Refusal.Kind.UNRECOGNIZED : kind(message.getPoolProblem());
      case KIND_UNSPECIFIED, UNRECOGNIZED -> Refusal.Kind.UNRECOGNIZED;
    };
  }

  /**
   * The released kinds cannot grow, so a pool's problem has the kind of its counterpart for
   * counters. It is never GUARD, which schedulers take to mean that a task is already placed.
   */
  private static Refusal.Kind kind(PoolProblem problem) {
    return switch (problem) {
      case POOL_EXHAUSTED, POOL_CLOSED, POOL_TOO_LARGE -> Refusal.Kind.BOUND;
      case POOL_MISSING -> Refusal.Kind.NOT_A_COUNTER;
      case POOL_OVERWRITTEN -> Refusal.Kind.IS_A_COUNTER;
      case POOL_KEY_EXISTS -> Refusal.Kind.COUNTER_EXISTS;
      case POOL_IN_USE, POOL_BELOW_USE -> Refusal.Kind.INITIAL_OUT_OF_BOUNDS;
      case POOL_LEASE_FULL -> Refusal.Kind.LEASE_FULL;
      // Not RANGE_TOO_LARGE: a program that answers that by counting keys would retry forever.
      case POOL_TOO_MANY_CHANGES -> Refusal.Kind.UNRECOGNIZED;
      case POOL_ROW_FULL, POOL_ENDLESS_RESERVATION -> Refusal.Kind.UNRECOGNIZED;
      case POOL_PROBLEM_UNSPECIFIED, UNRECOGNIZED -> Refusal.Kind.UNRECOGNIZED;
    };
  }

  /**
   * Why this copy of a transaction did not enter the log; null if it did. Such an outcome says
   * nothing about an earlier copy.
   */
  static @Nullable String whyNotLogged(Outcome outcome) {
    if (outcome instanceof Outcome.Invalid invalid) {
      return invalid.reason();
    }
    return outcome instanceof Outcome.NotAccepted refused ? refused.reason() : null;
  }
}
