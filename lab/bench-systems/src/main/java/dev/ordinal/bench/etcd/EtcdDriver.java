package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.bench.system.Attempts;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A client of etcd. */
final class EtcdDriver implements Driver {
  private final ManagedChannel channel;
  private final KVGrpc.KVStub store;

  /** The driver closes {@code channel}. */
  EtcdDriver(ManagedChannel channel) {
    this.channel = channel;
    this.store = KVGrpc.newStub(channel);
  }

  @Override
  public CompletableFuture<?> create(Map<Key, Value> rows) {
    return transact(List.of(), rows);
  }

  @Override
  public CompletableFuture<?> put(Key key, Value value) {
    EtcdAnswer<PutResponse> answer = new EtcdAnswer<>();
    store.put(putRequest(key, value), answer);
    return answer;
  }

  @Override
  public CompletableFuture<?> delete(Key key) {
    EtcdAnswer<DeleteRangeResponse> answer = new EtcdAnswer<>();
    store.deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build(), answer);
    return answer;
  }

  @Override
  public CompletableFuture<Integer> scan(Key start, Key end) {
    EtcdAnswer<RangeResponse> answer = new EtcdAnswer<>();
    store.range(rangeRequest(start).toBuilder().setRangeEnd(bytes(end)).build(), answer);
    return answer.thenApply(RangeResponse::getKvsCount);
  }

  @Override
  public CompletableFuture<Known> read(Key key) {
    EtcdAnswer<RangeResponse> answer = new EtcdAnswer<>();
    store.range(rangeRequest(key), answer);
    return answer.thenApply(range -> known(key, range));
  }

  @Override
  public CompletableFuture<List<Known>> transact(List<Known> read, Map<Key, Value> writes) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    read.forEach(row -> request.addCompare(unchanged(row)));
    writes.forEach((key, value) ->
        request.addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(key, value))));
    return commit(request.build())
        .thenApply(response -> {
          if (!response.getSucceeded()) {
            throw new SystemFailure("etcd refused a transaction: a row was changed");
          }
          long revision = response.getHeader().getRevision();
          return writes.keySet().stream().map(key -> new Known(key, revision)).toList();
        });
  }

  @Override
  public CompletableFuture<?> update(Key key, Value value) {
    return read(key).thenCompose(row -> replace(row, value));
  }

  @Override
  public CompletableFuture<?> updatePlainly(Key key, Value value) {
    return Attempts.untilOneSucceeds(() ->
        read(key)
            .thenCompose(row -> commit(putIfUnchanged(row, value).build()))
            .thenApply(TxnResponse::getSucceeded));
  }

  private static TxnRequest.Builder putIfUnchanged(Known row, Value value) {
    return TxnRequest.newBuilder()
        .addCompare(unchanged(row))
        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest(row.key(), value)));
  }

  /** A refusal brings the row as it is now, so that the next attempt needs no read. */
  private CompletableFuture<TxnResponse> replace(Known row, Value value) {
    TxnRequest request =
        putIfUnchanged(row, value)
            .addFailure(RequestOp.newBuilder().setRequestRange(rangeRequest(row.key())))
            .build();
    return commit(request)
        .thenCompose(response ->
            response.getSucceeded()
                ? CompletableFuture.completedFuture(response)
                : replace(known(row.key(), response.getResponses(0).getResponseRange()), value));
  }

  private CompletableFuture<TxnResponse> commit(TxnRequest request) {
    EtcdAnswer<TxnResponse> answer = new EtcdAnswer<>();
    store.txn(request, answer);
    return answer;
  }

  @Override
  public void watch(Key prefix, Consumer<Value> changed) {
    EtcdWatch.start(
        channel,
        bytes(prefix),
        events ->
            events.forEach(
                event -> changed.accept(Value.of(event.getKv().getValue().toByteArray()))),
        _ -> {});
  }

  private static Compare unchanged(Known row) {
    return Compare.newBuilder()
        .setTarget(Compare.CompareTarget.MOD)
        .setKey(bytes(row.key()))
        .setModRevision(row.version())
        .build();
  }

  private static PutRequest putRequest(Key key, Value value) {
    return PutRequest.newBuilder()
        .setKey(bytes(key))
        .setValue(UnsafeByteOperations.unsafeWrap(value.toBytes()))
        .build();
  }

  private static RangeRequest rangeRequest(Key key) {
    return RangeRequest.newBuilder().setKey(bytes(key)).build();
  }

  private static Known known(Key key, RangeResponse range) {
    return new Known(key, range.getKvs(0).getModRevision());
  }

  private static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.toBytes());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
