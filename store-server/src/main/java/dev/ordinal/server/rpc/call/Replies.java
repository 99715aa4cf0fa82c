package dev.ordinal.server.rpc.call;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends replies safely: it tolerates cancelled calls, and turns exceptions into gRPC errors. */
public final class Replies {
  private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

  private static final String ERROR_DOMAIN = "ordinal.dev";

  private final Consumer<RuntimeException> failStop;

  /** {@code failStop} stops the process at the first storage error. */
  public Replies(Consumer<RuntimeException> failStop) {
    this.failStop = failStop;
  }

  /** The same observer; from now on it ignores what is sent after the caller cancelled. */
  public static <T> ServerCallStreamObserver<T> ignoringCancellation(StreamObserver<T> reply) {
    ServerCallStreamObserver<T> call = (ServerCallStreamObserver<T>) reply;
    call.setOnCancelHandler(() -> {});
    return call;
  }

  /** Runs {@code action}, and sends any exception to the client as an error. */
  public void guarded(StreamObserver<?> reply, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      reply.onError(explained(e));
    }
  }

  /** Encodes {@code failure} in the rich error model of gRPC. */
  public static StatusRuntimeException toGrpc(RequestFailure failure) {
    ErrorInfo info =
        ErrorInfo.newBuilder().setDomain(ERROR_DOMAIN).setReason(failure.reason().name()).build();
    Status.Builder status =
        Status.newBuilder()
            .setCode(failure.code().getNumber())
            .setMessage(failure.getMessage())
            .addDetails(Any.pack(info));
    failure.details().forEach(detail -> status.addDetails(Any.pack(detail)));
    return StatusProto.toStatusRuntimeException(status.build());
  }

  /** The error for the client. A storage failure also stops the process. */
  public StatusRuntimeException explained(RuntimeException failure) {
    return toGrpc(classify(failure));
  }

  /** The same before it is encoded. */
  public RequestFailure classify(RuntimeException failure) {
    return switch (failure) {
      case RequestFailure expected -> expected;
      case NotRetained trimmed -> Errors.of(trimmed);
      case StorageFailure storage -> {
        failStop.accept(storage);
        yield Errors.unexpected(storage);
      }
      default -> {
        LOG.atError().setCause(failure).log("a call failed unexpectedly");
        yield Errors.unexpected(failure);
      }
    };
  }
}
