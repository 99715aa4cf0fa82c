package dev.ordinal.client.internal.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Remembers the history that a recovered store has announced, and sends it with each call. The
 * replicas of the histories before it then refuse this client.
 */
final class LatestHistory implements ClientInterceptor {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("ordinal-history", Metadata.ASCII_STRING_MARSHALLER);

  /** Empty until a replica announces one. */
  private final AtomicReference<String> latest = new AtomicReference<>("");

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        String sent = Objects.requireNonNull(latest.get());
        if (!sent.isEmpty()) {
          headers.put(HEADER, sent);
        }
        super.start(learning(listener, sent), headers);
      }
    };
  }

  private <A> ClientCall.Listener<A> learning(ClientCall.Listener<A> listener, String sent) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onHeaders(Metadata headers) {
        String announced = headers.get(HEADER);
        if (announced != null) {
          // The replica has compared its history only with the one that was sent.
          latest.compareAndSet(sent, announced);
        }
        super.onHeaders(headers);
      }
    };
  }
}
