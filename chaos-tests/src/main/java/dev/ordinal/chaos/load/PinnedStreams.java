package dev.ordinal.chaos.load;

import static org.awaitility.Awaitility.await;

import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import dev.ordinal.client.Key;
import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Subscriptions that each stay with one replica. A client's subscription would resume elsewhere,
 * and so hide that a replica has ended it.
 */
final class PinnedStreams implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final NettyTransport transport = new NettyTransport();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<Pinned> streams = new ArrayList<>();

  /** Returns when the replica at {@code address} serves a subscription of {@code prefix}. */
  void open(String address, Key prefix) {
    HostAndPort replica = HostAndPort.fromString(address);
    TlsCredentials tls = TlsSettings.ofProcess().map(TlsCredentials::new).orElse(null);
    ManagedChannel channel = transport.open(replica.getHost(), replica.getPort(), tls, List.of());
    channels.add(channel);
    SubscribeRequest request =
        SubscribeRequest.newBuilder()
            .addPrefixes(ByteString.copyFrom(prefix.toBytes()))
            .setInitialState(true)
            .setHeartbeats(true)
            .build();
    streams.add(
        await("a subscription at " + address)
            .atMost(PATIENCE)
            .until(
                () -> {
                  Pinned stream = new Pinned(address);
                  StoreGrpc.newStub(channel).subscribe(request, stream);
                  return stream;
                },
                stream -> stream.isServed.completeOnTimeout(false, 1, TimeUnit.MINUTES).join()));
  }

  /** Says for each stream that has ended, where and why. */
  List<String> ends() {
    return streams.stream()
        .filter(stream -> stream.end.isDone())
        .map(stream -> "the replica at %s: %s".formatted(stream.address, stream.end.join()))
        .toList();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    transport.loop().shutdown();
  }

  private static final class Pinned implements StreamObserver<SubscribeReply> {
    private final String address;
    private final CompletableFuture<Boolean> isServed = new CompletableFuture<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();

    Pinned(String address) {
      this.address = address;
    }

    @Override
    public void onNext(SubscribeReply reply) {
      isServed.complete(true);
    }

    @Override
    public void onError(Throwable failure) {
      isServed.complete(false);
      end.complete(String.valueOf(failure.getMessage()));
    }

    @Override
    public void onCompleted() {
      isServed.complete(false);
      end.complete("it completed the stream");
    }
  }
}
