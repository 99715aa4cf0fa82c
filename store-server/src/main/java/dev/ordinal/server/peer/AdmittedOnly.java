package dev.ordinal.server.peer;

import com.google.protobuf.Message;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.NodesOnly;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards the services beside {@link PeerService}, such as snapshots. Each request must carry the
 * {@link Hello} of a node that is let in.
 */
final class AdmittedOnly implements ServerInterceptor {
  private static final Logger AUDIT = LoggerFactory.getLogger("ordinal.audit");

  private final PeerDirectory directory;
  private final BooleanSupplier started;

  /** {@code started} tells whether the log is replayed, so that the access rules are known. */
  AdmittedOnly(PeerDirectory directory, BooleanSupplier started) {
    this.directory = directory;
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
        Status verdict = authorize((Message) request, name);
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

  private Status authorize(Message request, String name) {
    if (!started.getAsBoolean()) {
      return Status.UNAVAILABLE.withDescription("this node is starting");
    }
    Hello hello = helloIn(request);
    Claim claim = new Claim(hello.getNode(), PeerIdentity.disk(hello), name);
    String objection = directory.objectionToSnapshot(claim);
    if (objection != null) {
      return Refusal.plain(objection).status();
    }
    if (request instanceof SnapshotRequest && directory.policy().isUnproven(claim)) {
      AUDIT
          .atWarn()
          .addKeyValue("node", claim.node())
          .addKeyValue("disk", claim.disk())
          .log("a node without a certificate asked for a snapshot");
    }
    return Status.OK;
  }

  private static Hello helloIn(Message request) {
    return request.getAllFields().values().stream()
        .filter(Hello.class::isInstance)
        .map(Hello.class::cast)
        .findFirst()
        .orElse(Hello.getDefaultInstance());
  }
}
