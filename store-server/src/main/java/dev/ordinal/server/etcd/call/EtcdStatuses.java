package dev.ordinal.server.etcd.call;

import com.google.rpc.Code;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.rpc.call.Replies;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/** Turns failures into gRPC statuses with etcd's codes and texts, and counts them. */
public final class EtcdStatuses {
  private final Replies replies;
  private final AtomicLongArray counts = new AtomicLongArray(Status.Code.values().length);

  /** {@code replies} handles storage failures and bugs. */
  public EtcdStatuses(Replies replies) {
    this.replies = replies;
  }

  public StatusRuntimeException toGrpc(RuntimeException failure) {
    EtcdFailure known = known(failure);
    counts.incrementAndGet(known.code().getNumber());
    return Status.fromCodeValue(known.code().getNumber())
        .withDescription(known.getMessage())
        .asRuntimeException();
  }

  EtcdFailure known(RuntimeException failure) {
    return failure instanceof EtcdFailure own ? own : translate(replies.classify(failure));
  }

  /** The number of failed calls so far, by the name of their code. */
  public Map<String, LongSupplier> counts() {
    Map<String, LongSupplier> byCode = new TreeMap<>();
    for (Status.Code code : EnumSet.complementOf(EnumSet.of(Status.Code.OK))) {
      byCode.put(code.name(), () -> counts.get(code.value()));
    }
    return byCode;
  }

  /** An error that etcd lacks keeps Ordinal's code and message. */
  private static EtcdFailure translate(RequestFailure failure) {
    return switch (failure.reason()) {
      case NOT_RETAINED -> EtcdError.COMPACTED.failure();
      case BEYOND_HEAD -> EtcdError.FUTURE_REVISION.failure();
      case NOT_LEADER -> EtcdError.NO_LEADER.failure();
      case REPLICA_BEHIND, NOT_CONFIRMED, UNDETERMINED -> EtcdError.TIMED_OUT.failure();
      case OVERLOADED, RULES_CHANGED -> EtcdError.TOO_MANY_REQUESTS.failure();
      case STORE_FULL -> EtcdError.NO_SPACE.failure();
      case LEASE_UNKNOWN -> EtcdError.LEASE_NOT_FOUND.failure();
      case DENIED -> EtcdError.PERMISSION_DENIED.failure();
      // It passes when the upgrade is complete, so clients should retry.
      case OLDER_NODES -> EtcdFailure.own(Code.UNAVAILABLE, failure.getMessage());
      default -> EtcdFailure.own(failure.code(), failure.getMessage());
    };
  }
}
