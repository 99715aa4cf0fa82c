package dev.ordinal.server.peer;

import com.google.protobuf.Message;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.NodesOnly;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.BooleanSupplier;

/**
 * Guards the services beside {@link PeerService}, such as snapshots. Each request must carry the
 * {@link Hello} of a node that is let in.
 */
final class AdmittedOnly implements ServerInterceptor {
  private final PeerDirectory book;
  private final BooleanSupplier started;

  /** {@code started}: whether the log is replayed, and so the rules in it are known. */
  AdmittedOnly(PeerDirectory book, BooleanSupplier started) {
    this.book = book;
    this.started = started;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String name = NodesOnly.callerName();
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q request) {
        if (refused) {
          return;
        }
        Status verdict = judge(helloIn((Message) request), name);
        refused = !verdict.isOk();
        if (refused) {
          call.close(verdict, new Metadata());
        } else {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  private Status judge(Hello hello, String name) {
    if (!started.getAsBoolean()) {
      return Status.UNAVAILABLE.withDescription("this node is starting");
    }
    Claim claim = new Claim(hello.getNode(), PeerIdentity.disk(hello), name);
    String objection = book.objectionToSnapshot(claim);
    return objection == null ? Status.OK : Refusal.plain(objection).status();
  }

  private static Hello helloIn(Message request) {
    return request.getAllFields().values().stream()
        .filter(Hello.class::isInstance)
        .map(Hello.class::cast)
        .findFirst()
        .orElse(Hello.getDefaultInstance());
  }
}
