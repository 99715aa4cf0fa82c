package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Internals;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.loop.Promise;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The thread of a {@link Placer}. It takes calls, and runs {@link PlacementRounds} for them. */
public final class LocalPlacer implements Placer {
  /** The longest time between two rounds. They also notice a lost lease. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(1);

  private final Host host;
  private final PoolWatch watch;
  private final PlacementRounds rounds;
  private final Mailbox<Boolean> wakeUps;
  private final AtomicInteger pending = new AtomicInteger();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Guarded by this object's monitor, like {@link #isClosed}. */
  private List<PendingPlacement> arrivals = new ArrayList<>();

  private boolean isClosed;
  private volatile @Nullable Thread thread;

  private LocalPlacer(OrdinalClient client, PoolWatch watch) {
    this.host = client.host();
    this.watch = watch;
    this.rounds = new PlacementRounds(client, watch);
    this.wakeUps = new Mailbox<>(host, 1);
  }

  /** Takes {@code watch} over. */
  public static Placer start(OrdinalClient client, PoolWatch watch) {
    LocalPlacer placer = new LocalPlacer(client, watch);
    var _ =
        client.host().start("ordinal-placer", Thread.ofPlatform().daemon().factory(), placer::run);
    return placer;
  }

  @Override
  public CompletableFuture<PlacementResult> placeGang(
      List<PlacementRequest> tasks, PlacementWait wait) {
    PlacementCall call =
        new PlacementCall(tasks.stream().map(Internals::task).toList(), wait, host.nanoTime());
    CompletableFuture<PlacementResult> result = Promise.on(host, this::checkMayWait);
    OrdinalException refusal = admit(new PendingPlacement(call, result, pending::decrementAndGet));
    if (refusal != null) {
      result.completeExceptionally(refusal);
    }
    var _ = result.whenComplete((value, failure) -> wake());
    wake();
    return result;
  }

  private synchronized @Nullable OrdinalException admit(PendingPlacement placement) {
    if (isClosed) {
      return closed();
    }
    if (pending.get() >= PENDING_MAX) {
      return new OrdinalException(
          OrdinalException.Kind.OVERLOADED,
          "%d placements are pending; wait for some, or cancel them".formatted(PENDING_MAX));
    }
    pending.incrementAndGet();
    arrivals.add(placement);
    return null;
  }

  private static OrdinalException closed() {
    return new OrdinalException(OrdinalException.Kind.CLOSED, "the placer is closed");
  }

  private boolean isOwnThread() {
    return Thread.currentThread().equals(thread);
  }

  private void checkMayWait() {
    if (isOwnThread()) {
      throw new IllegalStateException(
          "this thread completes the placer's futures and must not wait for one; chain them");
    }
  }

  private void wake() {
    boolean _ = wakeUps.offer(true);
  }

  @Override
  public int pending() {
    return pending.get();
  }

  private void run() {
    thread = Thread.currentThread();
    try {
      while (takeArrivals()) {
        if (!rounds.run()) {
          idle();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      markClosed();
      boolean _ = takeArrivals();
      rounds.failAll(closed());
      watch.close();
      ended.complete(null);
    }
  }

  /** Returns false once the placer is closed. */
  private synchronized boolean takeArrivals() {
    rounds.add(arrivals);
    arrivals = new ArrayList<>();
    return !isClosed;
  }

  /** Waits for a call, a cancellation, a later view or a timer. */
  private void idle() throws InterruptedException {
    if (rounds.isEmpty()) {
      var _ = wakeUps.take();
      return;
    }
    CompletableFuture<PoolWatch.View> later =
        watch.awaitOrder(OrderId.of(rounds.order().value() + 1));
    var _ = later.whenComplete((view, failure) -> wake());
    var _ = wakeUps.poll(rounds.idleTime(IDLE_MAX));
    if (!later.cancel(false)) {
      rounds.failAllUnless(later);
    }
    var _ = wakeUps.drain(); // The next round sees whatever they stood for.
  }

  private synchronized void markClosed() {
    isClosed = true;
  }

  @Override
  public void close() {
    markClosed();
    wake();
    if (!isOwnThread()) {
      try {
        host.await(ended);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
