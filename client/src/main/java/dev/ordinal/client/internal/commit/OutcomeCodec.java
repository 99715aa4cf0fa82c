package dev.ordinal.client.internal.commit;

import com.google.common.collect.ImmutableMap;
import dev.ordinal.client.Evaluation;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Outcome.NotAccepted.Cause;
import dev.ordinal.client.internal.call.CommitAnswer;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.wire.RefusalCodec;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.proto.store.v1.Evaluated;
import dev.ordinal.proto.store.v1.NotAccepted;
import dev.ordinal.proto.store.v1.Placement;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the store's replies to commits. */
public final class OutcomeCodec {
  private static final List<GroupOutcome> FIRST = List.of(new GroupOutcome.Accepted(0));

  private OutcomeCodec() {}

  /** The outcome of a transaction of one group, whose first alternative was taken. */
  static Outcome.Committed committedFirst(long order) {
    return new Outcome.Committed(OrderId.of(order), FIRST, Map.of());
  }

  public static CommitAnswer answer(TaggedOutcome tagged) {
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
              ? new CommitAnswer.Final(new Outcome.NotAccepted(Cause.STORE_FULL, reason))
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
      case EVALUATED -> committedFirst(message.getEvaluated().getOrder());
      case REFUSED ->
          new Outcome.Refused(
              groups(message.getRefused().getGroupsList()),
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
        ? committedFirst(reply.getEvaluated().getOrder())
        : committed(reply.getCommitted());
  }

  /** {@code details} has its default value unless the transaction was committed. */
  public static Evaluation evaluation(Outcome outcome, Evaluated details) {
    return Internals.evaluation(outcome, details.getPathList(), details.getChanged());
  }

  static Outcome.Committed committed(dev.ordinal.proto.store.v1.Committed message) {
    ImmutableMap.Builder<Key, List<Key>> placements =
        ImmutableMap.builderWithExpectedSize(message.getGroupsCount());
    for (var group : message.getGroupsList()) {
      for (Placement each : group.getPlacementsList()) {
        Key[] pools = new Key[each.getPoolsCount()];
        Arrays.setAll(pools, i -> Internals.key(each.getPools(i)));
        placements.put(Internals.key(each.getKey()), List.of(pools));
      }
    }
    return new Outcome.Committed(
        OrderId.of(message.getOrder()),
        groups(message.getGroupsList()),
        placements.buildKeepingLast());
  }

  private static List<GroupOutcome> groups(List<dev.ordinal.proto.store.v1.GroupOutcome> messages) {
    GroupOutcome[] groups = new GroupOutcome[messages.size()];
    Arrays.setAll(groups, i -> group(messages.get(i)));
    return List.of(groups);
  }

  private static GroupOutcome group(dev.ordinal.proto.store.v1.GroupOutcome message) {
    return switch (message.getKindCase()) {
      case ALTERNATIVE ->
          message.getAlternative() == 0
              ? FIRST.getFirst()
              : new GroupOutcome.Accepted(message.getAlternative());
      case REFUSAL -> RefusalCodec.refusal(message.getRefusal());
      case KIND_NOT_SET -> new GroupOutcome.NotJudged();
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
