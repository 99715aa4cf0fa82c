package dev.ordinal.client.internal.call;

import com.google.common.base.Throwables;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.tls.TlsFailure;
import dev.ordinal.client.internal.wire.RefusalCodec;
import dev.ordinal.proto.store.v1.Conflict;
import dev.ordinal.proto.store.v1.Lag;
import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.proto.store.v1.NotLeader;
import dev.ordinal.proto.store.v1.OutcomeUnknown;
import dev.ordinal.proto.store.v1.Overloaded;
import dev.ordinal.proto.store.v1.Retained;
import dev.ordinal.proto.store.v1.Violation;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.net.ConnectException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps gRPC statuses and their typed details to the client's failures and answers. */
public final class RpcStatus {
  private static final String EXPIRED = "EXPIRED";
  private static final List<String> SESSION_LOST = List.of("SESSION_UNKNOWN", "SEQUENCE_FORGOTTEN");

  /** Extracts the debug data of a GOAWAY frame (RFC 9113, 6.8) from gRPC's description. */
  private static final Pattern LAST_WORD = Pattern.compile("GOAWAY.* debug data: (.*)");

  private final Status status;
  private final com.google.rpc.@Nullable Status details;

  public RpcStatus(Status status, @Nullable Metadata trailers) {
    this.status = status;
    this.details = StatusProto.fromStatusAndTrailers(status, trailers);
  }

  /** Classifies the failure of a call other than a commit. */
  public Failure failure(String address) {
    String text = text(address);
    if (reason().equals("UNDETERMINED")) {
      // It has the code of a refusal, but the call may have taken effect.
      return failure(Failure.Remedy.ASK_ANOTHER, OrdinalException.Kind.UNAVAILABLE, text);
    }
    return switch (status.getCode()) {
      case UNAVAILABLE -> unavailable(text);
      case DEADLINE_EXCEEDED, CANCELLED ->
          failure(Failure.Remedy.ASK_ANOTHER, OrdinalException.Kind.TIMED_OUT, text);
      case RESOURCE_EXHAUSTED ->
          new Failure(
              Failure.Remedy.WAIT,
              new OrdinalException(OrdinalException.Kind.OVERLOADED, text),
              null,
              retryAfterMillis());
      case DATA_LOSS -> failure(Failure.Remedy.ASK_ANOTHER, OrdinalException.Kind.DATA_LOSS, text);
      case OUT_OF_RANGE -> outOfRange(text);
      case FAILED_PRECONDITION, PERMISSION_DENIED, UNAUTHENTICATED ->
          failure(
              hasExpired() ? Failure.Remedy.WAIT : Failure.Remedy.NONE,
              OrdinalException.Kind.REFUSED,
              text);
      case INVALID_ARGUMENT, NOT_FOUND, UNIMPLEMENTED ->
          failure(Failure.Remedy.NONE, OrdinalException.Kind.INVALID, text);
      default -> failure(Failure.Remedy.ASK_ANOTHER, OrdinalException.Kind.OTHER, text);
    };
  }

  /** Whether the store knows the caller, and the caller lacks a right. */
  public boolean isDenied() {
    return status.getCode() == Status.Code.PERMISSION_DENIED;
  }

  /** Whether the server does not know the call. */
  public boolean isUnimplemented() {
    return status.getCode() == Status.Code.UNIMPLEMENTED;
  }

  /** Whether a replica of another store has refused the call at its start. */
  public boolean isWrongStore() {
    return reason().equals("WRONG_STORE");
  }

  private Failure outOfRange(String text) {
    Retained detail = retained();
    RetainedRange range =
        detail == null
            ? null
            : new RetainedRange(
                OrderId.of(detail.getFloor()), OrderId.of(detail.getCurrentOrder()));
    return new Failure(Failure.Remedy.NONE, Errors.outOfRange(text, range), null, 0);
  }

  private Failure unavailable(String text) {
    OrdinalException cause = new OrdinalException(OrdinalException.Kind.UNAVAILABLE, text);
    Lag lag = detail(Lag.class);
    if (lag != null) {
      return new Failure(Failure.Remedy.ASK_WHO_IS_AHEAD, cause, address(lag.getLeader()), 0);
    }
    NotLeader notLeader = detail(NotLeader.class);
    if (notLeader == null) {
      boolean comesBack = detail(RetryInfo.class) != null;
      return new Failure(
          comesBack ? Failure.Remedy.WAIT : Failure.Remedy.ASK_ANOTHER,
          cause,
          null,
          retryAfterMillis());
    }
    return new Failure(
        Failure.Remedy.ASK_THE_LEADER, cause, address(notLeader.getLeader()), retryAfterMillis());
  }

  private static Failure failure(Failure.Remedy remedy, OrdinalException.Kind kind, String text) {
    return new Failure(remedy, new OrdinalException(kind, text), null, 0);
  }

  /** The retained order IDs, if the call failed for being outside them. */
  public @Nullable Retained retained() {
    return status.getCode() == Status.Code.OUT_OF_RANGE ? detail(Retained.class) : null;
  }

  /** Classifies the failure of a unary commit. */
  public CommitAnswer commitAnswer(String address) {
    if (isWrongStore()) {
      return new CommitAnswer.NotLeader(text(address), null, 0);
    }
    return switch (status.getCode()) {
      case ABORTED, FAILED_PRECONDITION -> refusedOrUndetermined();
      case OUT_OF_RANGE -> outOfRange();
      case INVALID_ARGUMENT, PERMISSION_DENIED, UNAUTHENTICATED ->
          hasExpired()
              ? new CommitAnswer.Overloaded(text(address), 0)
              : new CommitAnswer.Final(new Outcome.Invalid(text(address)));
      case RESOURCE_EXHAUSTED -> exhausted(address);
      case UNAVAILABLE -> {
        NotLeader notLeader = detail(NotLeader.class);
        yield notLeader == null
            ? new CommitAnswer.Lost(text(address))
            : new CommitAnswer.NotLeader(
                text(address), address(notLeader.getLeader()), retryAfterMillis());
      }
      default -> new CommitAnswer.Lost(text(address));
    };
  }

  private CommitAnswer exhausted(String address) {
    if (reason().equals("STORE_FULL")) {
      return new CommitAnswer.Final(
          new Outcome.NotAccepted(Outcome.NotAccepted.Cause.STORE_FULL, text("")));
    }
    if (reason().equals("SHARE_EXHAUSTED")) {
      return detail(RetryInfo.class) == null
          ? new CommitAnswer.Final(new Outcome.Invalid(text(address)))
          : new CommitAnswer.Overloaded(text(address), retryAfterMillis());
    }
    return detail(Overloaded.class) == null
        ? new CommitAnswer.Lost(text(address))
        : new CommitAnswer.Overloaded(text(address), retryAfterMillis());
  }

  private CommitAnswer refusedOrUndetermined() {
    Conflict conflict = detail(Conflict.class);
    if (conflict != null) {
      return refused(conflict.getRefusalsList(), conflict.getCurrentOrder());
    }
    Violation violation = detail(Violation.class);
    if (violation != null) {
      return refused(violation.getRefusalsList(), violation.getCurrentOrder());
    }
    if (detail(OutcomeUnknown.class) == null) {
      return new CommitAnswer.Lost(text(""));
    }
    return SESSION_LOST.contains(reason())
        ? new CommitAnswer.SessionLost(text(""))
        : new CommitAnswer.Undetermined();
  }

  private static CommitAnswer refused(
      List<dev.ordinal.proto.store.v1.Refusal> refusals, long currentOrder) {
    List<GroupOutcome> groups = refusals.stream().<GroupOutcome>map(RefusalCodec::refusal).toList();
    return new CommitAnswer.Final(new Outcome.Refused(groups, OrderId.of(currentOrder)));
  }

  private CommitAnswer outOfRange() {
    Retained retained = detail(Retained.class);
    if (retained == null) {
      return new CommitAnswer.Final(new Outcome.Invalid(text("")));
    }
    OrderId current = OrderId.of(retained.getCurrentOrder());
    return new CommitAnswer.Final(
        retained.getFloor() > 0
            ? new Outcome.TooOld(OrderId.of(retained.getFloor()), current)
            : new Outcome.OutOfRange(current, new HistoryId(retained.getHistory())));
  }

  /** The address in a leader hint; null if it is missing or invalid. */
  public static @Nullable String address(LeaderHint hint) {
    return Address.isOne(hint.getAddress()) ? hint.getAddress() : null;
  }

  public String text(String address) {
    if (isUnimplemented()) {
      return ("%s does not know this call: it is a replica of an older version, a replica's port"
              + " for peers, or another program; name a replica's port for clients")
          .formatted(address.isEmpty() ? "the server" : address);
    }
    String description = status.getDescription();
    Throwable cause = status.getCause();
    Optional<String> ofTls = TlsFailure.explain(cause);
    if (ofTls.isPresent()) {
      return (address.isEmpty() ? "" : address + ": ") + ofTls.get();
    }
    String text = description == null ? status.getCode().name() : plain(description);
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      // gRPC describes the timer of one attempt, which is not the timeout that the user chose.
      text = "no answer in time";
    }
    // Subclasses have other causes, such as a timeout or a proxy.
    if (cause != null && Throwables.getRootCause(cause).getClass() == ConnectException.class) {
      text += ": Connection refused"; // The system translates its own message.
    } else if (cause != null && description == null && status.getCode() == Status.Code.UNKNOWN) {
      text += ": " + cause;
    } else if (cause != null && cause.getMessage() != null && !text.contains(cause.getMessage())) {
      text += ": " + cause.getMessage();
    }
    boolean isNamed = address.isEmpty() || (isWrongStore() && text.startsWith(address));
    return isNamed ? text : text + " (" + address + ")";
  }

  /** Replaces gRPC's internal descriptions of a broken connection with plain ones. */
  private static String plain(String description) {
    Matcher said = LAST_WORD.matcher(description);
    if (said.find()) {
      return said.group(1);
    }
    if (description.contains("SslHandler")) {
      return "it closed the connection while TLS began";
    }
    return switch (description) {
      case "io exception" -> "the connection failed";
      case "Network closed for unknown reason" -> "it closed the connection";
      default -> description;
    };
  }

  /** Whether the certificate or token that was shown has expired: it may be renewed by now. */
  private boolean hasExpired() {
    return reason().equals(EXPIRED);
  }

  /** Trailers that make {@code refusal} count as an expiry, after which a call is retried. */
  static Metadata ofExpiry(Status refusal) {
    var details =
        com.google.rpc.Status.newBuilder()
            .setCode(refusal.getCode().value())
            .addDetails(Any.pack(ErrorInfo.newBuilder().setReason(EXPIRED).build()));
    return Objects.requireNonNull(StatusProto.toStatusException(details.build()).getTrailers());
  }

  private String reason() {
    ErrorInfo info = detail(ErrorInfo.class);
    return info == null ? "" : info.getReason();
  }

  private long retryAfterMillis() {
    RetryInfo info = detail(RetryInfo.class);
    return info == null
        ? 0
        : TimeUnit.SECONDS.toMillis(info.getRetryDelay().getSeconds())
            + TimeUnit.NANOSECONDS.toMillis(info.getRetryDelay().getNanos());
  }

  private <M extends Message> @Nullable M detail(Class<M> type) {
    if (details == null) {
      return null;
    }
    for (Any any : details.getDetailsList()) {
      if (any.is(type)) {
        try {
          return any.unpack(type);
        } catch (InvalidProtocolBufferException e) {
          return null;
        }
      }
    }
    return null;
  }
}
