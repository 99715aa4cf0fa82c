package dev.ordinal.server.etcd.call;

import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.health.Stall;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves the header {@code hasleader: true}. Without a leader, such calls are refused, and such
 * streams end once the replica is stalled. Otherwise a replica that is cut off would leave its
 * watchers stale.
 *
 * <p>As in etcd, a watch without the header outlasts the lack of a leader. It ends if the replica
 * is stalled for another reason, such as a hung disk, so that its client resumes elsewhere.
 */
final class LeaderRequirement {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private static final Set<String> WATCHES = Set.of("Watch", "Observe");

  private final StoreApi store;

  /** For each stream, whether it requires a leader. */
  private final Map<RefusableCall<?, ?>, Boolean> streams = new ConcurrentHashMap<>();

  LeaderRequirement(StoreApi store) {
    this.store = store;
  }

  /** Throws {@link RequestFailure} if this replica cannot serve the call as it requires. */
  void enter(RefusableCall<?, ?> call, MethodDescriptor<?, ?> method, Metadata headers) {
    boolean requiresLeader = "true".equals(headers.get(HAS_LEADER));
    if (requiresLeader && !store.hasLeader()) {
      throw noLeader();
    }
    if (!method.getType().serverSendsOneMessage()
        && (requiresLeader
            || WATCHES.contains(Objects.requireNonNull(method.getBareMethodName())))) {
      RequestFailure failure = failure(store.health().stall(), requiresLeader);
      if (failure != null) {
        throw failure;
      }
      streams.put(call, requiresLeader);
    }
  }

  void leave(RefusableCall<?, ?> call) {
    streams.remove(call);
  }

  void poll() {
    Stall stall = store.health().stall();
    if (stall == null) {
      return;
    }
    streams.forEach((stream, requiresLeader) -> {
      RequestFailure failure = failure(stall, requiresLeader);
      if (failure != null) {
        stream.refuse(failure);
      }
    });
  }

  private static @Nullable RequestFailure failure(@Nullable Stall stall, boolean requiresLeader) {
    if (stall == null) {
      return null;
    }
    if (!stall.lacksLeader()) {
      return Errors.stalled(stall.why());
    }
    return requiresLeader ? noLeader() : null;
  }

  private static RequestFailure noLeader() {
    return Errors.of(ErrorReason.NOT_LEADER, "no leader is known");
  }
}
