package dev.ordinal.bench.etcd;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** The future answer to a call that has one. */
final class EtcdAnswer<T> extends CompletableFuture<T> implements StreamObserver<T> {
  @Override
  public void onNext(T value) {
    complete(value);
  }

  @Override
  public void onError(Throwable failure) {
    completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {
    // The answer came before.
  }
}
