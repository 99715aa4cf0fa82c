package dev.ordinal.server.error;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import com.google.rpc.RetryInfo;
import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.proto.store.v1.Conflict;
import dev.ordinal.proto.store.v1.Lag;
import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.proto.store.v1.LimitExceeded;
import dev.ordinal.proto.store.v1.NotConfirmed;
import dev.ordinal.proto.store.v1.NotLeader;
import dev.ordinal.proto.store.v1.OutcomeUnknown;
import dev.ordinal.proto.store.v1.Overloaded;
import dev.ordinal.proto.store.v1.Retained;
import dev.ordinal.proto.store.v1.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** Creates all errors that clients get; docs/reference/errors.md lists them. */
public final class Errors {
  /** The suggested delay before a retry. */
  public static final long RETRY_AFTER_MILLIS = 50;

  private static final int REFUSALS_MAX = 16;

  /**
   * By default gRPC clients accept 8 KiB of trailers, and drop longer ones entirely. Details are
   * sent in base64, with the message. The longest key fits.
   */
  private static final int REFUSALS_BYTES_MAX = 4_300;

  public static final String RULES_CHANGED =
      "the access rules changed while the request was in flight; it had no effect,"
          + " send it again";

  public static final String SLOT_FULL =
      "other transactions are deleting or reading many keys; nothing happened, send this one again";

  private Errors() {}

  /** An error without a detail of its own. One with the code UNAVAILABLE can be retried soon. */
  public static RequestFailure of(ErrorReason reason, String message) {
    return reason.code() == Code.UNAVAILABLE
        ? error(reason, message, retryInfo())
        : error(reason, message);
  }

  public static RequestFailure limit(String what, long value, long allowed) {
    LimitExceeded detail =
        LimitExceeded.newBuilder().setWhat(what).setValue(value).setAllowed(allowed).build();
    return error(
        ErrorReason.LIMIT_EXCEEDED, new Limits.Breach(what, value, allowed).toString(), detail);
  }

  /** The request is invalid. It did not enter the log. */
  public static RequestFailure malformed(String reason) {
    return error(ErrorReason.MALFORMED, reason);
  }

  /** The requested order ID is outside the range that can be read. */
  public static RequestFailure notRetained(String message, Retained detail) {
    return error(ErrorReason.NOT_RETAINED, message, detail);
  }

  public static RequestFailure of(Command.Malformed command) {
    Limits.Breach breach = command.breach();
    return breach == null
        ? malformed(command.reason())
        : limit(breach.what(), breach.value(), breach.allowed());
  }

  /** A read or a subscription asked for an order ID below the floor (etcd: compacted). */
  public static RequestFailure of(NotRetained trimmed) {
    return notRetained(
        String.valueOf(trimmed.getMessage()),
        Retained.newBuilder()
            .setFloor(trimmed.floor())
            .setCurrentOrder(trimmed.lastOrder())
            .setWantedOrder(trimmed.wanted())
            .build());
  }

  /** A read index confirmed that {@code wanted} is a future order ID. */
  public static RequestFailure beyondHead(long wanted, Head head) {
    long floor = head.retention().floor();
    long last = head.order().order();
    return error(
        ErrorReason.BEYOND_HEAD,
        "order ID %d has not been reached: the last one is %d, and %d to %d can be read"
            .formatted(wanted, last, floor, last),
        retained(floor, last, head.history()).toBuilder().setWantedOrder(wanted).build());
  }

  /** This replica did not catch up in time for a read. */
  public static RequestFailure lag(long wanted, long applied, LeaderHint leader) {
    return error(
        ErrorReason.REPLICA_BEHIND,
        "this replica has applied order ID %d and timed out waiting for %s; ask the leader"
            .formatted(applied, wanted > applied ? wanted : "the read index"),
        Lag.newBuilder().setAppliedOrder(applied).setWantedOrder(wanted).setLeader(leader).build());
  }

  /** It has no {@code RetryInfo}, which would keep clients at this replica. */
  public static RequestFailure stalled(String why) {
    return error(ErrorReason.REPLICA_STALLED, "this replica is stalled: " + why);
  }

  private static RequestFailure notConfirmed(LeaderHint asked) {
    String message =
        asked.getNode() == 0
            ? "this replica knows no leader that could confirm a linearizable read"
            : "node %d, the last known leader, did not confirm the".formatted(asked.getNode())
                + " linearizable read in time, or could not reach a quorum";
    return error(
        ErrorReason.NOT_CONFIRMED, message, NotConfirmed.newBuilder().setLeader(asked).build());
  }

  public static RequestFailure overloaded(String what, long queued, long queuedMax) {
    return error(
        ErrorReason.OVERLOADED,
        "overloaded: %d %s are pending; try again later".formatted(queued, what),
        Overloaded.newBuilder().setQueued(queued).setQueuedMax(queuedMax).build(),
        retryInfo());
  }

  /** Retryable, because a new leader may not have applied the session's creation yet. */
  public static RequestFailure sessionAhead(long session, long opened) {
    return again(
        ErrorReason.OVERLOADED,
        "session %d is not known here, %d is the last one so far; try again later"
            .formatted(session, opened));
  }

  public static RequestFailure notLeader(LeaderHint leader) {
    String message =
        leader.getNode() == 0
            ? "this replica is not the leader, and no leader is known"
            : "this replica is not the leader; the leader is node %d at %s"
                .formatted(leader.getNode(), leader.getAddress());
    return error(
        ErrorReason.NOT_LEADER,
        message,
        NotLeader.newBuilder().setLeader(leader).build(),
        retryInfo());
  }

  static RequestFailure outcomeUnknown(ErrorReason reason, String message, Origin origin) {
    OutcomeUnknown detail =
        OutcomeUnknown.newBuilder()
            .setSession(origin.session())
            .setSequence(origin.sequence())
            .build();
    // Only a session makes the repeat safe.
    return reason == ErrorReason.UNDETERMINED && origin.hasSession()
        ? error(reason, message, detail, retryInfo())
        : error(reason, message, detail);
  }

  public static RequestFailure unexpected(Throwable cause) {
    return error(ErrorReason.UNEXPECTED, "unexpected failure in the server: " + cause);
  }

  /** The error for a command that consensus did not decide, or a read that it did not confirm. */
  public static RequestFailure of(RequestAnswer verdict, Origin origin, LeaderHints leaders) {
    return switch (verdict) {
      case RequestAnswer.NotLeader(int leader) -> notLeader(leaders.hint(leader));
      case RequestAnswer.Overloaded(int queued) -> overloaded("requests", queued, queued);
      case RequestAnswer.TooLarge(long length, int lengthMax) ->
          limit("command bytes", length, lengthMax);
      case RequestAnswer.Undetermined() ->
          outcomeUnknown(
              ErrorReason.UNDETERMINED,
              "leadership was lost while the transaction was in flight; it may or may not"
                  + " commit",
              origin);
      case RequestAnswer.Unconfirmed(int leader) -> notConfirmed(leaders.hint(leader));
      case RequestAnswer.ReadableAt _, RequestAnswer.OnMembership _ ->
          throw new IllegalArgumentException("not an error: " + verdict);
    };
  }

  /** The error for an outcome that is not a success. */
  public static RequestFailure of(Outcome outcome, Origin origin, long history) {
    return switch (outcome) {
      case Outcome.Refused(List<GroupOutcome> groups, long currentOrder) ->
          refused(groups, currentOrder);
      case Outcome.TooOld(long horizon, long currentOrder) ->
          notRetained(
              ("the snapshot is older than order ID %d, the oldest that can still be"
                      + " validated; read again")
                  .formatted(horizon),
              retained(horizon, currentOrder, history));
      case Outcome.OutOfRange(long currentOrder, long present) ->
          notRetained(
              "the snapshot is newer than order ID %d, or belongs to a history other than %016x"
                  .formatted(currentOrder, present),
              retained(0, currentOrder, present));
      case Outcome.SessionUnknown(long session) ->
          outcomeUnknown(
              ErrorReason.SESSION_UNKNOWN,
              "session %d is not open (any more); read before deciding whether to repeat"
                  .formatted(session),
              origin);
      case Outcome.SequenceForgotten(long sequence, long acknowledgedThrough) ->
          outcomeUnknown(
              ErrorReason.SEQUENCE_FORGOTTEN,
              ("the outcome of sequence %d was discarded: the client acknowledged everything"
                      + " through %d")
                  .formatted(sequence, acknowledgedThrough),
              origin);
      case Outcome.Malformed(String reason) -> malformed(reason);
      case Outcome.RulesChanged _ -> rulesChanged();
      case Outcome.SlotFull _ -> again(ErrorReason.OVERLOADED, SLOT_FULL);
      case Outcome.HoldRefused refused -> holdRefused(refused, history);
      case Outcome.LeaseUnknown(long lease) -> leaseUnknown(lease);
      case Outcome.LeasesFull(int leasesMax) ->
          error(
              ErrorReason.LEASES_FULL,
              ("the store has %d leases, and they or their keys reach its limit; revoke some"
                      + " first")
                  .formatted(leasesMax));
      case Outcome.Committed _,
          Outcome.Evaluated _,
          Outcome.LeaseExists _,
          Outcome.SessionOpened _,
          Outcome.SessionClosed _,
          Outcome.LeaseGranted _,
          Outcome.LeaseRevoked _,
          Outcome.KeptAlive _,
          Outcome.ClockMarked _,
          Outcome.TickOutdated _,
          Outcome.Retains _ ->
          throw new IllegalArgumentException("not an error: " + outcome);
    };
  }

  /** The caller's certificate was not accepted, so it is anonymous, and that is not enough. */
  public static RequestFailure badCertificate(CertificateRefused refusal) {
    return error(
        refusal.hasExpired() ? ErrorReason.EXPIRED : ErrorReason.BAD_CERTIFICATE,
        "the store refuses this caller: " + refusal.getMessage());
  }

  public static RequestFailure noIdentity(String why) {
    return error(
        ErrorReason.NO_IDENTITY,
        "this store asks its callers for a certificate or a token, and this call has none: " + why);
  }

  /** The caller lacks a right. The error does not reveal whether the target exists. */
  public static RequestFailure denied(String identity, String why) {
    return error(
        ErrorReason.DENIED,
        "%s is refused: %s; 'ordinal access show' lists rights, 'ordinal access grant' adds one"
            .formatted(identity, why));
  }

  /** {@code identity} uses {@code has} of its {@code share}, and asks for {@code more}. */
  public static RequestFailure shareExhausted(
      String identity, String share, long has, long more, boolean retryable) {
    String message =
        "one identity may have %s; %s has %d and asks for %d more: end some first"
            .formatted(share, identity, has, more);
    Message[] details = retryable ? new Message[] {retryInfo()} : new Message[0];
    return error(ErrorReason.SHARE_EXHAUSTED, message, details);
  }

  /** The share has no capacity until the requests of {@code identity} have been answered. */
  public static RequestFailure shareBusy(String identity, String share) {
    return again(
        ErrorReason.OVERLOADED,
        "one identity may have %s, and pending requests of %s reach this; try again later"
            .formatted(share, identity));
  }

  /** The caller can retry with a renewed certificate or token. */
  public static RequestFailure renewalNeeded(String why) {
    return error(ErrorReason.EXPIRED, why);
  }

  public static RequestFailure storeKeys() {
    return error(
        ErrorReason.DENIED,
        "the keys under %s belong to the store, and no transaction may write them; 'ordinal access'"
                .formatted(Reserved.PREFIX)
            + " changes the rules");
  }

  public static RequestFailure badToken(String why) {
    return error(ErrorReason.BAD_TOKEN, "invalid token: " + why);
  }

  public static RequestFailure noAdministrator() {
    return error(
        ErrorReason.NO_ADMINISTRATOR,
        "nobody would have 'admin' on all keys, and so nobody could change the rules: give it to"
            + " somebody first");
  }

  /** The request had no effect, and can be retried soon. */
  private static RequestFailure again(ErrorReason reason, String message) {
    Overloaded detail = Overloaded.getDefaultInstance();
    return error(reason, message, detail, retryInfo());
  }

  /** Backpressure: the disks have no space until a flush or a compaction ends. */
  public static RequestFailure nearQuota() {
    return again(
        ErrorReason.OVERLOADED,
        "the store is near its quota and waits for a flush or a compaction; send it again");
  }

  public static RequestFailure indexingHolders() {
    return again(
        ErrorReason.OVERLOADED,
        "this deletion must wait until the store has indexed its pools; send it again");
  }

  /** {@code what} needs {@code level}, and {@code nodes} keep the store below it. */
  public static RequestFailure olderNodes(String what, FeatureLevel level, List<Integer> nodes) {
    return error(
        ErrorReason.OLDER_NODES,
        "%s needs version %s on all nodes, but these run an older one or have not connected: %s;"
                .formatted(what, level.version(), nodes)
            + " upgrade and start them, or remove them");
  }

  /** {@code what} needs {@code level}, which the leader may be about to raise. */
  public static RequestFailure levelPending(String what, FeatureLevel level) {
    return again(
        ErrorReason.OVERLOADED,
        "%s needs feature level %s, which is not in force yet; send it again"
            .formatted(what, level.version()));
  }

  public static RequestFailure storeFull(String advice) {
    return again(ErrorReason.STORE_FULL, "the store is full: " + advice);
  }

  public static RequestFailure rulesChanged() {
    return again(ErrorReason.RULES_CHANGED, RULES_CHANGED);
  }

  public static RequestFailure historyReplaced(UUID own, String successor) {
    return new RequestFailure(
        ErrorReason.HISTORY_REPLACED,
        ("this replica is in history %s, which a recovery has replaced by %s; stop it,"
                + " or restart the client if the store was set back on purpose")
            .formatted(own, successor),
        List.of());
  }

  public static RequestFailure wrongStore(String own, String meant) {
    return new RequestFailure(
        ErrorReason.WRONG_STORE,
        "this replica belongs to the store %s, but the call is meant for the store %.36s"
            .formatted(own, meant),
        List.of());
  }

  public static RequestFailure rulesAwaited() {
    return again(
        ErrorReason.RULES_CHANGED,
        "the store is waiting for a leader that was formatted with --administrator to"
            + " create the access rules");
  }

  private static RequestFailure holdRefused(Outcome.HoldRefused refused, long history) {
    Retained detail = retained(refused.floor(), refused.currentOrder(), history);
    return switch (refused.reason()) {
      case BELOW_FLOOR, BEYOND_HEAD ->
          notRetained(
              "a hold can be placed from %d (the floor) to %d (the last order ID)"
                  .formatted(refused.floor(), refused.currentOrder()),
              detail);
      case TOO_MANY ->
          error(
              ErrorReason.TOO_MANY_HOLDS,
              "there are %d holds already; release one".formatted(Retention.HOLDS_MAX));
    };
  }

  public static RequestFailure leaseUnknown(long lease) {
    return error(
        ErrorReason.LEASE_UNKNOWN,
        "lease %d has expired, was revoked, or never existed".formatted(lease));
  }

  public static Retained retained(long floor, long currentOrder, long history) {
    return Retained.newBuilder()
        .setFloor(floor)
        .setCurrentOrder(currentOrder)
        .setHistory(history)
        .build();
  }

  /**
   * Reports a conflict if there is any, and lists it first: the client must then read again,
   * whatever else failed.
   */
  private static RequestFailure refused(List<GroupOutcome> groups, long currentOrder) {
    List<Refusal> ordered = new ArrayList<>();
    for (GroupOutcome group : groups) {
      if (group instanceof GroupOutcome.Rejected(Refusal refusal)) {
        ordered.add(refusal);
      }
    }
    ordered.sort(Comparator.comparing(each -> !(each instanceof Refusal.Conflict)));
    List<dev.ordinal.proto.store.v1.Refusal> first = fitting(ordered);
    if (ordered.getFirst() instanceof Refusal.Conflict) {
      return error(
          ErrorReason.CONFLICT,
          "something that was read has changed: " + ordered.getFirst(),
          Conflict.newBuilder().addAllRefusals(first).setCurrentOrder(currentOrder).build());
    }
    return error(
        ErrorReason.VIOLATION,
        ordered.getFirst().text(),
        Violation.newBuilder().addAllRefusals(first).setCurrentOrder(currentOrder).build());
  }

  /**
   * The refusals that fit into the trailers. The first is always included, if necessary without its
   * text or its keys.
   */
  private static List<dev.ordinal.proto.store.v1.Refusal> fitting(List<Refusal> refusals) {
    List<dev.ordinal.proto.store.v1.Refusal> fitting = new ArrayList<>();
    int bytes = 0;
    for (Refusal refusal : refusals.subList(0, Math.min(REFUSALS_MAX, refusals.size()))) {
      dev.ordinal.proto.store.v1.Refusal told = OutcomeCodec.toMessage(refusal);
      bytes += told.getSerializedSize();
      if (bytes <= REFUSALS_BYTES_MAX) {
        fitting.add(told);
      } else if (fitting.isEmpty()) {
        var withoutText = told.toBuilder().clearText().build();
        return List.of(
            withoutText.getSerializedSize() <= REFUSALS_BYTES_MAX
                ? withoutText
                : withoutKeys(told));
      }
    }
    return Collections.unmodifiableList(fitting);
  }

  private static dev.ordinal.proto.store.v1.Refusal withoutKeys(
      dev.ordinal.proto.store.v1.Refusal refusal) {
    var shorter = refusal.toBuilder().clearKey().clearRangeEnd().clearHolders();
    if (shorter.hasUnmet()) {
      shorter.getUnmetBuilder().clearRow();
    }
    return shorter.build();
  }

  private static RetryInfo retryInfo() {
    return retryInfo(RETRY_AFTER_MILLIS);
  }

  /** {@code millis} is less than a second. */
  static RetryInfo retryInfo(long millis) {
    return RetryInfo.newBuilder()
        .setRetryDelay(Duration.newBuilder().setNanos((int) millis * 1_000_000))
        .build();
  }

  /** Receiving a large request again adds to an overload, so its pause is longer. */
  public static long retryAfterMillis(int bytes) {
    return RETRY_AFTER_MILLIS + Math.min(bytes / 2048, 900);
  }

  private static RequestFailure error(ErrorReason reason, String message, Message... details) {
    return new RequestFailure(reason, message, List.of(details));
  }
}
