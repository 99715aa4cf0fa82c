package dev.ordinal.server.rpc;

import dev.ordinal.server.error.Errors;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.UUID;

/**
 * Refuses every call whose header names another store. The answer to a call that does not name this
 * store carries its cluster ID, so a client learns it together with its first redirect.
 */
public final class StoreFence implements ServerInterceptor {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("ordinal-store", Metadata.ASCII_STRING_MARSHALLER);

  private final String own;

  public StoreFence(UUID cluster) {
    this.own = cluster.toString();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String meant = headers.get(HEADER);
    if (meant == null) {
      return next.startCall(announcing(call), headers);
    }
    if (own.equals(meant) || own.equalsIgnoreCase(meant)) {
      return next.startCall(call, headers);
    }
    new RefusableCall<>(announcing(call)).refuse(Errors.wrongStore(own, meant));
    return new ServerCall.Listener<>() {};
  }

  /** A call that fails at once has trailers, but no headers. */
  private <Q, A> ServerCall<Q, A> announcing(ServerCall<Q, A> call) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      public void sendHeaders(Metadata headers) {
        headers.put(HEADER, own);
        super.sendHeaders(headers);
      }

      @Override
      public void close(Status status, Metadata trailers) {
        // One error, with its trailers, may end several calls.
        Metadata named = new Metadata();
        named.merge(trailers);
        named.put(HEADER, own);
        super.close(status, named);
      }
    };
  }
}
