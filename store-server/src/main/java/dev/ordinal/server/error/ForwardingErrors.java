package dev.ordinal.server.error;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.RetryInfo;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.peer.v1.ForwardedFailure;
import dev.ordinal.proto.store.v1.LimitExceeded;
import dev.ordinal.proto.store.v1.NotLeader;
import dev.ordinal.proto.store.v1.OutcomeUnknown;
import dev.ordinal.proto.store.v1.Overloaded;
import java.util.ArrayList;
import java.util.List;

/** The errors of forwarded writes, and their encoding between replicas. */
public final class ForwardingErrors {
  /** The details that a write's failure can have. */
  private static final List<Message> DETAILS =
      List.of(
          RetryInfo.getDefaultInstance(),
          LimitExceeded.getDefaultInstance(),
          NotLeader.getDefaultInstance(),
          OutcomeUnknown.getDefaultInstance(),
          Overloaded.getDefaultInstance());

  private ForwardingErrors() {}

  /** The write may have entered the log. */
  public static RequestFailure undetermined(String why) {
    return Errors.outcomeUnknown(
        ErrorReason.UNDETERMINED, why + "; the write may or may not take effect", Origin.NONE);
  }

  /** The write has reached no leader. */
  public static RequestFailure noLeader(String why) {
    return Errors.of(ErrorReason.NOT_LEADER, why + "; the write had no effect");
  }

  public static ForwardedFailure encode(RequestFailure failure) {
    return ForwardedFailure.newBuilder()
        .setReason(failure.reason().name())
        .setMessage(failure.getMessage())
        .addAllDetails(failure.details().stream().map(Any::pack).toList())
        .build();
  }

  /** A reason that only a newer leader knows becomes {@link ErrorReason#UNEXPECTED}. */
  public static RequestFailure decode(ForwardedFailure failure)
      throws InvalidProtocolBufferException {
    List<Message> details = new ArrayList<>();
    for (Any detail : failure.getDetailsList()) {
      for (Message known : DETAILS) {
        if (detail.isSameTypeAs(known)) {
          details.add(detail.unpackSameTypeAs(known));
        }
      }
    }
    return new RequestFailure(reason(failure.getReason()), failure.getMessage(), details);
  }

  private static ErrorReason reason(String name) {
    try {
      return ErrorReason.valueOf(name);
    } catch (IllegalArgumentException unknown) {
      return ErrorReason.UNEXPECTED;
    }
  }
}
