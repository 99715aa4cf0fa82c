package dev.ordinal.server.rpc.call;

import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.read.ReadDeadline;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the caller and the deadline of the call that the current thread serves. */
public final class CurrentCall {
  private static final Context.Key<AuthorizedCall> CALLER = Context.key("authorized call");

  /** A read waits for half of its deadline, so that the client has time to try another replica. */
  private static final long DEADLINE_DIVISOR = 2;

  private CurrentCall() {}

  /** Null if the store had no access rules when the call began. */
  public static @Nullable AuthorizedCall caller() {
    return CALLER.get();
  }

  /** The current context, in which {@link #caller} returns {@code caller}. */
  public static Context contextWith(AuthorizedCall caller) {
    return Context.current().withValue(CALLER, caller);
  }

  /** The client of {@code call}, as it waits for a write from now until the call's deadline. */
  public static Waiter waiter(Context call) {
    Deadline deadline = call.getDeadline();
    return Waiter.of(
        AuthorizedCall.sender(CALLER.get(call), CallFlow.of(call).connection().id()),
        System.nanoTime(),
        deadline == null
            ? Waiter.USUAL_TIMEOUT.toNanos()
            : deadline.timeRemaining(TimeUnit.NANOSECONDS),
        call::isCancelled);
  }

  /** How long a read of this call may wait, from now on: {@code patience} if it has no deadline. */
  public static ReadDeadline readDeadline(Duration patience) {
    Context call = Context.current();
    Deadline deadline = call.getDeadline();
    long nanos =
        deadline == null
            ? patience.toNanos()
            : Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS) / DEADLINE_DIVISOR);
    return new ReadDeadline(
        System.nanoTime() + nanos, stop -> call.addListener(_ -> stop.run(), Runnable::run));
  }
}
