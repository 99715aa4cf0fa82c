package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One watch of a prefix. */
record EtcdWatch(
    CompletableFuture<Long> created, Consumer<List<Event>> changed, Consumer<Throwable> failed)
    implements StreamObserver<WatchResponse> {
  /** Starts a watch, which ends with {@code channel}. Returns the revision that it follows. */
  static long start(
      ManagedChannel channel,
      ByteString prefix,
      Consumer<List<Event>> changed,
      Consumer<Throwable> failed) {
    CompletableFuture<Long> created = new CompletableFuture<>();
    WatchGrpc.newStub(channel)
        .watch(new EtcdWatch(created, changed, failed))
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder().setKey(prefix).setRangeEnd(end(prefix)))
                .build());
    return created.orTimeout(2, TimeUnit.MINUTES).join();
  }

  /** The first key after those that begin with {@code prefix}, which is text. */
  static ByteString end(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    end[end.length - 1]++;
    return UnsafeByteOperations.unsafeWrap(end);
  }

  @Override
  public void onNext(WatchResponse response) {
    if (response.getCanceled()) {
      onError(new SystemFailure("etcd cancelled a watch: " + response.getCancelReason()));
    } else if (response.getCreated()) {
      created.complete(response.getHeader().getRevision());
    }
    changed.accept(response.getEventsList());
  }

  @Override
  public void onError(Throwable failure) {
    created.completeExceptionally(failure);
    failed.accept(failure);
  }

  @Override
  public void onCompleted() {
    onError(new SystemFailure("etcd ended a watch"));
  }
}
