package dev.ordinal.server.error;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import com.google.rpc.RetryInfo;
import java.util.List;

/**
 * Why a request failed, independent of the transport. {@link Errors} creates all instances. It is
 * an expected result, so it has no stack trace.
 */
public final class RequestFailure extends RuntimeException {
  private final ErrorReason reason;
  private final List<Message> details;

  RequestFailure(ErrorReason reason, String message, List<Message> details) {
    super(message, null, false, false);
    this.reason = reason;
    this.details = details;
  }

  /** The canonical error code. It does not tell whether a write took effect. */
  public Code code() {
    return reason.code();
  }

  /** The stable name of the error, such as {@code NOT_LEADER}. */
  public ErrorReason reason() {
    return reason;
  }

  /** Structured details, as docs/reference/errors.md lists them. */
  public List<Message> details() {
    return details;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** The same for a request of {@code bytes}, see {@link Errors#retryAfterMillis}. */
  public RequestFailure ofSize(int bytes) {
    if (reason != ErrorReason.OVERLOADED) {
      return this;
    }
    RetryInfo later = Errors.retryInfo(Errors.retryAfterMillis(bytes));
    List<Message> adapted =
        details.stream().map(each -> each instanceof RetryInfo ? later : each).toList();
    return new RequestFailure(reason, getMessage(), adapted);
  }

  /** Whether the client can send the same request again soon. */
  public boolean isRetryable() {
    return details.stream().anyMatch(RetryInfo.class::isInstance);
  }
}
