package dev.ordinal.console.source;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.view.StoreSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One watch of all pools. It begins with the first map, and ends when nobody looks any more. */
public final class LivePools {
  private static final Duration DELAY = Duration.ofMillis(250);
  private static final Duration WAIT = Duration.ofSeconds(10);

  private final Sources sources;
  private @Nullable PoolWatch watch;

  public LivePools(Sources sources) {
    this.sources = sources;
    sources.repeat(this::dropIfAbandoned, _ -> Sources.TICK);
    sources.onClose(this::drop);
  }

  /**
   * The pools, at least as new as the last sample of the replicas.
   *
   * @throws Denied if they do not arrive in time
   * @throws OrdinalException if the store refuses the watch
   */
  public Map<Key, Pool> latest() {
    StoreSample sample = sources.monitor().last();
    if (!sample.isAnswered()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "No replica answers.");
    }
    try {
      return watch()
          .awaitOrder(OrderId.of(sample.order()))
          .orTimeout(WAIT.toMillis(), TimeUnit.MILLISECONDS)
          .join()
          .pools();
    } catch (CompletionException e) {
      if (e.getCause() instanceof OrdinalException failure) {
        throw failure;
      }
      throw new Denied(Denied.Reason.UNAVAILABLE, "The console is still loading the pools.");
    }
  }

  private synchronized PoolWatch watch() {
    if (watch == null) {
      watch = sources.client().watchPools(List.of(), DELAY);
    }
    return watch;
  }

  private void dropIfAbandoned() {
    if (sources.isAbandoned()) {
      drop();
    }
  }

  private synchronized void drop() {
    if (watch != null) {
      watch.close();
      watch = null;
    }
  }
}
