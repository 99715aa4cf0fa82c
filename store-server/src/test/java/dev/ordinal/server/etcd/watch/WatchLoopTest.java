package dev.ordinal.server.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.auth.ShareSettings;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdGate;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.rpc.call.ReadPool;
import dev.ordinal.server.rpc.call.Replies;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.StoreServer;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ServerCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watch thread after a bug in its state. */
class WatchLoopTest {
  private static final int WATCHES = 3;

  private final WatchFigures figures = new WatchFigures();
  private final List<WatchCall> calls = new CopyOnWriteArrayList<>();

  @Test
  void aFailedRoundEndsAllStreamsReturnsTheirSharesAndServesNewOnes(@TempDir Path dir)
      throws Exception {
    try (TestCluster cluster = TestCluster.start(dir, 1, TestCluster.withEtcd());
        EventLoops loops = new EventLoops("test", 1);
        Outbound outbound = new Outbound(loops.timer(), Outbound.PATIENCE);
        WatchLoop loop = new WatchLoop(cluster.server(1).api(), Long.MAX_VALUE, figures)) {
      StoreServer server = cluster.server(1);
      Authorizer access = new Authorizer(server.replica().journal(), ShareSettings.NONE);
      ReadPool pool = new ReadPool(0, 1, outbound);
      EtcdBackend backend =
          new EtcdBackend(
              server.api(),
              access,
              pool,
              loops.timer(),
              new Replies(_ -> {}),
              EtcdSettings.at(server.etcdAddress()));
      outbound.whenRoom(loop::wake);
      try (Listener listener = Listener.open(offer(backend, loop, outbound), loops)) {
        ManagedChannel channel = loops.dial(listener.address(), 1_024);
        var broken = watching(channel);
        var other = watching(channel);
        // Each attempt to close this stream now throws.
        calls.getFirst().admission().release(0);
        calls.getFirst().admission().release(1);

        broken.cancel("the client leaves", null);

        assertThatThrownBy(other::read).hasMessageStartingWith("INTERNAL");
        var _ = watching(channel);
        IdentityQuotas.Kind kind = IdentityQuotas.Kind.WATCHES;
        var rest = IdentityQuotas.Amounts.of(kind, kind.most() - WATCHES);
        access.shares().reserve(Principal.NOBODY, rest).release();
        channel.shutdownNow();
      }
    }
  }

  private Listener.Offer offer(EtcdBackend backend, WatchLoop loop, Outbound outbound) {
    var method =
        ServerMethodDefinition.create(
            WatchGrpc.getWatchMethod(),
            ServerCalls.asyncBidiStreamingCall(replies -> {
              calls.add(new WatchCall(backend, figures, replies, loop::signal));
              return calls.getLast();
            }));
    return new Listener.Offer(
        Listener.Callers.ETCD,
        new HostPort("127.0.0.1", 0),
        Encryption.NONE,
        List.of(
            ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                .addMethod(new EtcdGate(backend).before(method))
                .build()),
        outbound::guard,
        1_024);
  }

  private static BlockingClientCall<WatchRequest, WatchResponse> watching(Channel channel)
      throws InterruptedException, StatusException {
    var stream =
        WatchGrpc.newBlockingV2Stub(channel).withDeadlineAfter(Duration.ofSeconds(20)).watch();
    var watch = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
    for (int i = 0; i < WATCHES; i++) {
      stream.write(WatchRequest.newBuilder().setCreateRequest(watch).build());
      assertThat(stream.read()).returns(false, WatchResponse::getCanceled);
    }
    return stream;
  }
}
