package dev.ordinal.server.net;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The peers that answered a TLS handshake in plaintext. The next connection to one of them is in
 * plaintext. The one after that tries TLS again, since the peer may have restarted with it.
 */
final class PlaintextPeers {
  private final Set<HostPort> present = ConcurrentHashMap.newKeySet();

  boolean contains(HostPort peer) {
    return present.contains(peer);
  }

  /** Learns from how calls to {@code peer} end. */
  ClientInterceptor watching(HostPort peer) {
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          public void start(Listener<A> listener, Metadata headers) {
            super.start(
                new SimpleForwardingClientCallListener<>(listener) {
                  @Override
                  public void onClose(Status status, Metadata trailers) {
                    ended(peer, status);
                    super.onClose(status, trailers);
                  }
                },
                headers);
          }
        };
      }
    };
  }

  private void ended(HostPort peer, Status status) {
    if (isWithoutTls(status.getCause())) {
      present.add(peer);
    } else {
      present.remove(peer);
    }
  }

  private static boolean isWithoutTls(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof NotSslRecordException || isWithoutTls(failure.getCause()));
  }
}
