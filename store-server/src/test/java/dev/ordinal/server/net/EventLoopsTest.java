package dev.ordinal.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How replicas dial each other, and which loop serves a connection. */
class EventLoopsTest {
  private static final HostPort NOWHERE = new HostPort("127.0.0.1", 1);

  @Test
  void aNameServerThatDoesNotAnswerHoldsUpNobodyElse() throws Exception {
    try (EventLoops loops = new EventLoops("test", 1)) {
      ManagedChannel channel = loops.dial(new HostPort(SlowNames.SILENT, 1), 1_024);
      CompletableFuture<Status> end = call(channel);
      SlowNames.ASKED.await();
      assertThat(loops.timer().submit(() -> "at once").get(1, TimeUnit.MINUTES))
          .isEqualTo("at once");
      assertThat(end).isNotDone();
      channel.shutdownNow();
    }
  }

  @Test
  void theProxyOfTheMachineIsNotForReplicas() throws Exception {
    ProxySelector before = ProxySelector.getDefault();
    ProxySelector.setDefault(new Always(NOWHERE.socketAddress()));
    Listener.Offer offer =
        new Listener.Offer(
            Listener.Callers.CLIENTS,
            HostPort.parse("127.0.0.1:0"),
            Encryption.NONE,
            List.of(),
            _ -> {},
            1_024);
    try (EventLoops loops = new EventLoops("test", 1);
        Listener listener = Listener.open(offer, loops)) {
      ManagedChannel channel = loops.dial(listener.address(), 1_024);
      assertThat(call(channel).get(1, TimeUnit.MINUTES).getCode())
          .as("it is reached, and offers nothing")
          .isEqualTo(Status.Code.UNIMPLEMENTED);
      channel.shutdownNow();
    } finally {
      ProxySelector.setDefault(before);
    }
  }

  @Test
  void onlyAFewClientsAtATimeShareASingleLoop() throws Exception {
    try (EventLoops loops = new EventLoops("test", 1)) {
      EventLoop shared = loops.group().next();
      List<Channel> clients = new ArrayList<>();
      while (clients.size() < 3 * OverflowLoop.SHARED_MAX) {
        clients.add(connection(loops, Listener.Callers.CLIENTS));
      }
      assertThat(clients).filteredOn(each -> each.eventLoop().equals(shared)).hasSize(32);
      assertThat(connection(loops, Listener.Callers.PEERS).eventLoop()).isSameAs(shared);
      assertThat(connection(loops, Listener.Callers.ETCD).eventLoop()).isNotSameAs(shared);

      clients.getFirst().close().sync();
      shared.submit(() -> {}).sync();
      assertThat(connection(loops, Listener.Callers.CLIENTS).eventLoop()).isSameAs(shared);
    }
  }

  private static Channel connection(EventLoops loops, Listener.Callers callers) throws Exception {
    return loops.groupFor(callers).register(new NioSocketChannel()).sync().channel();
  }

  @Test
  void aCallToWhatCannotBeDialledEndsAndSaysWhy() throws Exception {
    try (EventLoops loops = new EventLoops("test", 1)) {
      Status end = call(loops.dial(new HostPort("replica_1", 7101), 1_024)).get();
      assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(end.getDescription()).startsWith("others cannot dial 'replica_1:7101'");
    }
  }

  /** How a call ends. */
  private static CompletableFuture<Status> call(ManagedChannel channel) {
    CompletableFuture<Status> end = new CompletableFuture<>();
    ClientCall<PeerFrame, PeerFrame> call =
        channel.newCall(PeerGrpc.getTalkMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(PeerFrame.getDefaultInstance());
    return end;
  }

  /** Sends everybody through one proxy, loopback too. */
  private static final class Always extends ProxySelector {
    private final Proxy proxy;

    Always(InetSocketAddress proxy) {
      this.proxy = new Proxy(Proxy.Type.HTTP, proxy);
    }

    @Override
    public List<Proxy> select(URI uri) {
      return List.of(proxy);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException cause) {}
  }
}
