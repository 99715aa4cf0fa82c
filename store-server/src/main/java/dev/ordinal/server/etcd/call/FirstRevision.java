package dev.ordinal.server.etcd.call;

import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.rpc.call.RefusableCall;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Delays calls until the store is at revision 1: an empty etcd is at 1, and Kubernetes takes 0 for
 * an error. So the first call to an empty store commits an empty transaction. A store that etcd's
 * clients never use is not changed.
 */
final class FirstRevision {
  private static final long POLL_MILLIS = 20;

  private final EtcdBackend backend;
  private final AtomicBoolean writing = new AtomicBoolean();
  private volatile boolean reached;

  FirstRevision(EtcdBackend backend) {
    this.backend = backend;
  }

  boolean isReached() {
    if (!reached && backend.store().lastOrder() > 0) {
      reached = true;
    }
    return reached;
  }

  /** Runs {@code start} on {@code loop} as soon as it is reached, or refuses the call. */
  void await(RefusableCall<?, ?> call, ScheduledExecutorService loop, Runnable start) {
    poll(call, loop, start, ReadDeadline.after(backend.timeout()));
  }

  private void poll(
      RefusableCall<?, ?> call, ScheduledExecutorService loop, Runnable start, ReadDeadline end) {
    if (isReached()) {
      start.run();
    } else if (end.left().isZero()) {
      call.refuse(Errors.of(ErrorReason.NOT_LEADER, "no leader is known"));
    } else if (!call.isCancelled()) {
      commitIfEmpty();
      var _ = loop.schedule(() -> poll(call, loop, start, end), POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void commitIfEmpty() {
    if (!writing.compareAndSet(false, true)) {
      return;
    }
    Snapshot empty = new Snapshot(backend.store().head().history(), 0);
    WriteCallback ended = new WriteCallback(_ -> writing.set(false), _ -> writing.set(false));
    backend
        .store()
        .write(
            null,
            WatchableRevision.emptyAfter(empty),
            backend.waiter(null, backend.timeout()),
            ended);
  }
}
