package dev.ordinal.client.internal.loop;

import dev.ordinal.client.Lease;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Host;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The threads and channels of one client. A simulation replaces them, and runs all the rest. */
public interface Transport {

  Host host();

  /** The event loop, on which channels run their callbacks. */
  SerialExecutor loop();

  /** A thread for one mirror or subscription. */
  SerialExecutor newThread(String name);

  /** A channel to one replica; plaintext if {@code tls} is null. */
  ManagedChannel open(
      String hostName,
      int port,
      @Nullable TlsCredentials tls,
      List<ClientInterceptor> interceptors);

  /** A deadline for a call on such a channel. */
  Deadline deadline(Duration after);

  /** Whether streams need heartbeats. Those of a simulation do not, so that it can skip time. */
  default boolean needsHeartbeats() {
    return true;
  }

  /** The client keeps this lease alive. A simulation does that for it in the time that it skips. */
  default void onKeptAlive(Lease lease) {}

  /** A callback has thrown {@code error}. A simulation throws it on, to fail its test. */
  default void onCallbackError(Error error) {}
}
