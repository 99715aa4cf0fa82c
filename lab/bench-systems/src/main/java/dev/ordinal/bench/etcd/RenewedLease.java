package dev.ordinal.bench.etcd;

import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.LeaseKeepAliveResponse;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews a lease as etcd's Go client does: after a third of its time to live, and then twice a
 * second until an answer comes. It is lost when the store says so, or has not answered for the
 * whole time to live.
 */
final class RenewedLease implements StreamObserver<LeaseKeepAliveResponse> {
  private static final long TICK_MILLIS = 500;

  private final long id;
  private final long ttlNanos;
  private final Supplier<LeaseGrpc.LeaseStub> members;
  private final AtomicBoolean hasStreamEnded = new AtomicBoolean();
  private @Nullable StreamObserver<LeaseKeepAliveRequest> stream;
  private volatile long renewedNanos = System.nanoTime();
  private volatile boolean hasExpired;

  /** {@code members} chooses the member for each new stream. */
  RenewedLease(long id, Duration ttl, Supplier<LeaseGrpc.LeaseStub> members) {
    this.id = id;
    this.ttlNanos = ttl.toNanos();
    this.members = members;
  }

  /** Renews it until it is lost or {@code isClosed}, and then calls {@code lost}. */
  void keep(BooleanSupplier isClosed, Runnable lost) {
    long age = System.nanoTime() - renewedNanos;
    if (hasExpired || age > ttlNanos || isClosed.getAsBoolean()) {
      lost.run();
      return;
    }
    if (age > ttlNanos / 3) {
      renew();
    }
    CompletableFuture.delayedExecutor(TICK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> keep(isClosed, lost));
  }

  private void renew() {
    if (hasStreamEnded.getAndSet(false) || stream == null) {
      stream = members.get().leaseKeepAlive(this);
    }
    stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
  }

  @Override
  public void onNext(LeaseKeepAliveResponse response) {
    hasExpired = response.getTTL() <= 0;
    renewedNanos = System.nanoTime();
  }

  @Override
  public void onError(Throwable failure) {
    onCompleted();
  }

  @Override
  public void onCompleted() {
    hasStreamEnded.set(true);
  }
}
