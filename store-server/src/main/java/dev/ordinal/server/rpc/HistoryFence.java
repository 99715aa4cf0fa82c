package dev.ordinal.server.rpc;

import dev.ordinal.server.data.Succession;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.UUID;

/**
 * Keeps clients from returning to a history that a recovery has replaced. A recovered store names
 * its history in a header, and clients send that back with every call.
 */
public final class HistoryFence implements ServerInterceptor {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("ordinal-history", Metadata.ASCII_STRING_MARSHALLER);

  private final UUID own;
  private final String ownText;

  public HistoryFence(UUID own) {
    this.own = own;
    this.ownText = own.toString();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String seen = headers.get(HEADER);
    if (seen != null && isSuccessor(seen)) {
      new RefusableCall<>(call).refuse(Errors.historyReplaced(own, seen));
      return new ServerCall.Listener<>() {};
    }
    boolean isNews = Succession.isRecovered(own) && !ownText.equals(seen);
    return next.startCall(isNews ? announcing(call) : call, headers);
  }

  private boolean isSuccessor(String history) {
    try {
      return Succession.replaces(UUID.fromString(history), own);
    } catch (IllegalArgumentException noHistory) {
      return false;
    }
  }

  private <Q, A> ServerCall<Q, A> announcing(ServerCall<Q, A> call) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      public void sendHeaders(Metadata headers) {
        headers.put(HEADER, ownText);
        super.sendHeaders(headers);
      }
    };
  }
}
