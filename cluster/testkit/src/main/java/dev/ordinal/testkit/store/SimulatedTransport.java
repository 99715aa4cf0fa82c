package dev.ordinal.testkit.store;

import dev.ordinal.client.Lease;
import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.client.internal.loop.Transport;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Host;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects one real client to the simulated store. */
record SimulatedTransport(StoreLink link, SerialQueue loop) implements Transport {

  @Override
  public Host host() {
    return link.process();
  }

  @Override
  public SerialExecutor newThread(String name) {
    return new SerialQueue(link.process());
  }

  @Override
  public ManagedChannel open(
      String hostName,
      int port,
      @Nullable TlsCredentials tls,
      List<ClientInterceptor> interceptors) {
    return new Channel();
  }

  @Override
  public Deadline deadline(Duration after) {
    return Deadline.after(
        after.toNanos(),
        TimeUnit.NANOSECONDS,
        new Deadline.Ticker() {
          @Override
          public long nanoTime() {
            return host().nanoTime();
          }
        });
  }

  @Override
  public boolean needsHeartbeats() {
    return false;
  }

  @Override
  public void onCallbackError(Error error) {
    throw error;
  }

  @Override
  public void onKeptAlive(Lease lease) {
    link.keepsAlive(lease);
  }

  private final class Channel extends ManagedChannel {
    private boolean isShutDown;

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      return new SimulatedCall<>(
          link,
          method,
          options.getExecutor() == null ? options.withExecutor(loop::offer) : options);
    }

    @Override
    public ConnectivityState getState(boolean connect) {
      return link.isCutOff() ? ConnectivityState.CONNECTING : ConnectivityState.READY;
    }

    @Override
    public String authority() {
      return SimulatedStore.ADDRESS;
    }

    @Override
    public ManagedChannel shutdown() {
      isShutDown = true;
      return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
      return shutdown();
    }

    @Override
    public boolean isShutdown() {
      return isShutDown;
    }

    @Override
    public boolean isTerminated() {
      return isShutDown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return isShutDown;
    }
  }
}
