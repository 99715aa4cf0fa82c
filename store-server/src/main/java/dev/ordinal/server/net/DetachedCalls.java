package dev.ordinal.server.net;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.MethodDescriptor;

/**
 * Detaches outbound calls from the gRPC context of their thread. A call to a peer serves many
 * clients. Otherwise it would be cancelled when the client's call that opened it ends.
 */
final class DetachedCalls implements ClientInterceptor {
  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    Context former = Context.ROOT.attach();
    try {
      return next.newCall(method, options);
    } finally {
      Context.ROOT.detach(former);
    }
  }
}
