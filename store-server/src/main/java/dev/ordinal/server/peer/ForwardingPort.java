package dev.ordinal.server.peer;

import dev.ordinal.proto.peer.v1.ForwardReply;
import dev.ordinal.proto.peer.v1.ForwardRequest;
import dev.ordinal.proto.peer.v1.ForwardingGrpc;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.NodeAddress;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * What forwarding needs of the peer network. Forwarded writes use the peer port and its TLS. They
 * have their own connection, so that they never delay a heartbeat or an acknowledgement.
 */
public final class ForwardingPort extends ForwardingGrpc.ForwardingImplBase {
  private final PeerIdentity self;
  private final PeerDirectory directory;
  private final EventLoops loops;

  private volatile ServerCalls.BidiStreamingMethod<ForwardRequest, ForwardReply> service =
      _ -> {
        throw Status.UNAVAILABLE.withDescription("is starting").asRuntimeException();
      };

  ForwardingPort(PeerIdentity self, PeerDirectory directory, EventLoops loops) {
    this.self = self;
    this.directory = directory;
    this.loops = loops;
  }

  /** Passes calls to {@code handler} from now on. The port opens before the replica starts. */
  public void serve(ServerCalls.BidiStreamingMethod<ForwardRequest, ForwardReply> handler) {
    service = handler;
  }

  @Override
  public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardReply> replies) {
    return service.invoke(replies);
  }

  /**
   * Why the sender of {@code hello} may not forward writes now; null if it may.
   *
   * @param certificateName the name that its connection proved
   */
  public @Nullable String objection(Hello hello, String certificateName) {
    String incompatible = self.refusalOf(hello);
    return incompatible != null
        ? incompatible
        : directory.objectionToForwarding(
            new Claim(hello.getNode(), PeerIdentity.disk(hello), certificateName));
  }

  /** Opens a channel to {@code node}; null if its address is unknown. */
  public @Nullable ManagedChannel dial(int node) {
    NodeAddress address = directory.address(node);
    return address == null ? null : loops.dial(address.peers(), PeerNetwork.MESSAGE_BYTES_MAX);
  }

  /** The first message of a call to {@code node}. */
  public Hello hello(int node) {
    return self.bulkHello(node);
  }

  /** This node's ID. */
  public int node() {
    return self.node();
  }

  /** The event loop of the peer connections. */
  public ScheduledExecutorService loop() {
    return loops.timer();
  }
}
