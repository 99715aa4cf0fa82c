package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import dev.ordinal.bench.faults.FaultedStore;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Fails over as etcd's Go client does at its best: each call goes to the next connected member, a
 * watch requires a leader and resumes at its revision, and keep-alives are as frequent as gRPC
 * allows.
 */
final class RoundRobinClient implements FaultedStore.Client {
  private static final ByteString KEY = ByteString.copyFromUtf8("pulse");
  private static final int KEEP_ALIVE_SECONDS = 10;
  private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 1;
  private static final int PUT_SECONDS_MAX = 10;
  private static final int REWATCH_MILLIS = 25;

  private final List<ManagedChannel> members;
  private int turn;
  private volatile boolean closed;

  /** {@code first} spreads the watches of several clients over the members. */
  RoundRobinClient(List<String> hosts, int port, int first) {
    this.members = hosts.stream().map(host -> channel(host, port)).toList();
    this.turn = first;
  }

  private static ManagedChannel channel(String host, int port) {
    return NettyChannelBuilder.forAddress(host, port)
        .usePlaintext()
        .directExecutor()
        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .build();
  }

  /** The next member that is connected, or any if none is. */
  private synchronized ManagedChannel next() {
    for (int skipped = 0; skipped < members.size(); skipped++) {
      if (members.get(turn % members.size()).getState(true) == ConnectivityState.READY) {
        break;
      }
      turn++;
    }
    return members.get(turn++ % members.size());
  }

  @Override
  public int leader() {
    members.forEach(ManagedChannel::resetConnectBackoff);
    return IntStream.rangeClosed(1, members.size())
        .filter(node -> EtcdEndpoints.leads(members.get(node - 1)))
        .findFirst()
        .orElse(0);
  }

  @Override
  public void put(byte[] value, Runnable acknowledged) {
    EtcdAnswer<PutResponse> answer = new EtcdAnswer<>();
    KVGrpc.newStub(next())
        .withDeadlineAfter(PUT_SECONDS_MAX, TimeUnit.SECONDS)
        .put(
            PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFrom(value)).build(),
            answer);
    var _ = answer.thenRun(acknowledged);
  }

  @Override
  public void subscribe(Runnable received) {
    new ResumingWatch(received).start();
  }

  private static ClientInterceptor requiringLeader() {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }

  @Override
  public void close() {
    closed = true;
    members.forEach(ManagedChannel::shutdownNow);
  }

  /** A watch from the first revision on. It has one stream at a time. */
  private final class ResumingWatch implements StreamObserver<WatchResponse> {
    private final Runnable received;
    private volatile long revision;

    ResumingWatch(Runnable received) {
      this.received = received;
    }

    void start() {
      var create = WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(revision + 1);
      WatchGrpc.newStub(next())
          .withInterceptors(requiringLeader())
          .watch(this)
          .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    @Override
    public void onNext(WatchResponse response) {
      if (response.getEventsCount() > 0) {
        revision = response.getEventsList().getLast().getKv().getModRevision();
        received.run();
      }
    }

    @Override
    public void onError(Throwable failure) {
      onCompleted();
    }

    @Override
    public void onCompleted() {
      if (!closed) {
        CompletableFuture.delayedExecutor(REWATCH_MILLIS, TimeUnit.MILLISECONDS)
            .execute(this::start);
      }
    }
  }
}
