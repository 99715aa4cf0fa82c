package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import dev.ordinal.bench.faults.FaultedStore;
import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrantResponse;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Fails over as etcd's Go client does at its best: each call goes to the next connected member, a
 * watch requires a leader and resumes at its revision, and keep-alives are as frequent as gRPC
 * allows.
 */
final class RoundRobinClient implements FaultedStore.Client {
  private static final int KEEP_ALIVE_SECONDS = 10;
  private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 1;
  private static final int REWATCH_MILLIS = 25;

  private final List<ManagedChannel> members;
  private final Duration timeout;
  private int turn;
  private volatile boolean closed;

  /** {@code first} spreads the watches of several clients over the members. */
  RoundRobinClient(List<NettyChannelBuilder> members, int first, Duration timeout) {
    this.members = members.stream().map(RoundRobinClient::channel).toList();
    this.turn = first;
    this.timeout = timeout;
  }

  private static ManagedChannel channel(NettyChannelBuilder member) {
    return member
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
  public Write put(Map<String, byte[]> rows) {
    return put(rows, 0);
  }

  private Write put(Map<String, byte[]> rows, long lease) {
    List<PutRequest> puts =
        rows.entrySet().stream()
            .map(row ->
                PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(row.getKey()))
                    .setValue(ByteString.copyFrom(row.getValue()))
                    .setLease(lease)
                    .build())
            .toList();
    if (puts.size() == 1) {
      return this.<PutResponse>write((store, answer) -> store.put(puts.getFirst(), answer));
    }
    TxnRequest transaction =
        TxnRequest.newBuilder()
            .addAllSuccess(
                puts.stream()
                    .map(put -> RequestOp.newBuilder().setRequestPut(put).build())
                    .toList())
            .build();
    return this.<TxnResponse>write((store, answer) -> store.txn(transaction, answer));
  }

  @Override
  public Write deleteAll(String prefix) {
    DeleteRangeRequest request =
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix))
            .setRangeEnd(endOf(prefix))
            .build();
    return this.<DeleteRangeResponse>write((store, answer) -> store.deleteRange(request, answer));
  }

  /** The keys of the benchmark are ASCII. */
  private static ByteString endOf(String prefix) {
    return ByteString.copyFromUtf8(prefix + Character.toString(0x80));
  }

  private <T> Write write(BiConsumer<KVGrpc.KVStub, EtcdAnswer<T>> call) {
    return () -> {
      EtcdAnswer<T> answer = new EtcdAnswer<>();
      call.accept(KVGrpc.newStub(next()).withDeadlineAfter(timeout), answer);
      return answer.handle((_, failure) -> failure == null ? Answer.COMMITTED : after(failure));
    };
  }

  /** After a timeout or a broken connection, the proposal may still be applied. */
  private static Answer after(Throwable failure) {
    return switch (Status.fromThrowable(failure).getCode()) {
      case RESOURCE_EXHAUSTED, INVALID_ARGUMENT, NOT_FOUND -> Answer.REFUSED;
      default -> Answer.UNKNOWN;
    };
  }

  @Override
  public CompletableFuture<Answer> putLeased(Map<String, byte[]> rows, Duration ttl) {
    return grant(ttl)
        .thenCompose(lease -> put(rows, lease.getID()).send())
        .exceptionally(_ -> Answer.REFUSED);
  }

  @Override
  public CompletableFuture<?> holdLease(Duration ttl, Runnable lost) {
    return grant(ttl)
        .thenAccept(lease ->
            new RenewedLease(lease.getID(), ttl, () -> LeaseGrpc.newStub(next()))
                .keep(() -> closed, lost));
  }

  private CompletableFuture<LeaseGrantResponse> grant(Duration ttl) {
    EtcdAnswer<LeaseGrantResponse> answer = new EtcdAnswer<>();
    LeaseGrpc.newStub(next())
        .withDeadlineAfter(timeout)
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build(), answer);
    return answer;
  }

  @Override
  public boolean findsNothing(String prefix) {
    RangeRequest first =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix))
            .setRangeEnd(endOf(prefix))
            .setLimit(1)
            .build();
    try {
      return KVGrpc.newBlockingStub(next()).withDeadlineAfter(timeout).range(first).getCount() == 0;
    } catch (StatusRuntimeException unanswered) {
      return false;
    }
  }

  @Override
  public void subscribe(String key, Runnable received) {
    new ResumingWatch(ByteString.copyFromUtf8(key), received).start();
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
    private final ByteString key;
    private final Runnable received;
    private volatile long revision;

    ResumingWatch(ByteString key, Runnable received) {
      this.key = key;
      this.received = received;
    }

    void start() {
      var create = WatchCreateRequest.newBuilder().setKey(key).setStartRevision(revision + 1);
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
