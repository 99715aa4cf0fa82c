package dev.ordinal.server.rpc.call;

import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.error.RequestFailure;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Function;

/**
 * A call that any thread can end with an error. Whatever its service sends afterwards is dropped.
 */
public final class RefusableCall<Q, R> extends SimpleForwardingServerCall<Q, R>
    implements AuthorizedCall.Transport {
  private final Function<RequestFailure, StatusRuntimeException> encoding;
  private boolean closed;
  private volatile boolean refused;

  public RefusableCall(ServerCall<Q, R> call) {
    this(call, Replies::toGrpc);
  }

  /** For a protocol that has its own {@code encoding} of errors. */
  public RefusableCall(
      ServerCall<Q, R> call, Function<RequestFailure, StatusRuntimeException> encoding) {
    super(call);
    this.encoding = encoding;
  }

  @Override
  public boolean isRefused() {
    return refused;
  }

  @Override
  public synchronized void refuse(RequestFailure failure) {
    if (!closed && !refused) {
      fail(encoding.apply(failure));
    }
  }

  /** As {@link #refuse}, with an error that is encoded already. */
  public synchronized void fail(StatusRuntimeException why) {
    if (!closed && !refused) {
      refused = true;
      Metadata trailers = why.getTrailers();
      super.close(why.getStatus(), trailers == null ? new Metadata() : trailers);
    }
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!refused) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(R message) {
    if (!refused) {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!refused) {
      closed = true;
      super.close(status, trailers);
    }
  }

  @Override
  public boolean isCancelled() {
    return refused || super.isCancelled();
  }
}
