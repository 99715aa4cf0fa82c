package dev.ordinal.server.etcd.call;

import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Serves the header {@code hasleader: true}. Without a leader, such calls are refused, and such
 * streams soon end. Otherwise a replica that is cut off would leave its watchers stale.
 */
final class LeaderRequirement {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** Streams outlast an ordinary election. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final StoreApi store;
  private final Set<RefusableCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
  private long seenNanos = System.nanoTime();

  LeaderRequirement(StoreApi store) {
    this.store = store;
  }

  /** Throws {@link RequestFailure} if the call requires a leader, and none is known. */
  void enter(RefusableCall<?, ?> call, MethodDescriptor<?, ?> method, Metadata headers) {
    if (!"true".equals(headers.get(HAS_LEADER))) {
      return;
    }
    if (!store.hasLeader()) {
      throw noLeader();
    }
    if (!method.getType().serverSendsOneMessage()) {
      streams.add(call);
    }
  }

  void leave(RefusableCall<?, ?> call) {
    streams.remove(call);
  }

  /** For one thread at a time. */
  void poll(long nowNanos) {
    if (store.hasLeader()) {
      seenNanos = nowNanos;
    } else if (nowNanos - seenNanos >= GRACE_NANOS) {
      streams.forEach(stream -> stream.refuse(noLeader()));
    }
  }

  private static RequestFailure noLeader() {
    return Errors.of(ErrorReason.NOT_LEADER, "no leader is known");
  }
}
