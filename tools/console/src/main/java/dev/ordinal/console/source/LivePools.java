package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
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

/** A watch for each selection of pools that a page shows. It ends soon after its last page. */
public final class LivePools {
  private static final Duration DELAY = Duration.ofMillis(250);
  private static final Duration WAIT = Duration.ofSeconds(10);

  private static final Duration IDLE_MAX = Duration.ofSeconds(30);
  private static final int WATCHES_MAX = 8;

  private final Sources sources;
  private final Cache<List<Key>, PoolWatch> watches =
      Caffeine.newBuilder()
          .maximumSize(WATCHES_MAX)
          .expireAfterAccess(IDLE_MAX)
          .executor(Runnable::run)
          .removalListener(LivePools::close)
          .build();

  public LivePools(Sources sources) {
    this.sources = sources;
    sources.repeat(watches::cleanUp, _ -> Sources.TICK);
    sources.onClose(watches::invalidateAll);
  }

  /**
   * The pools under these prefixes, or all, at least as new as the last sample of the replicas.
   *
   * @throws Denied if they do not arrive in time
   * @throws OrdinalException if the store refuses the watch
   */
  public Map<Key, Pool> latest(List<Key> prefixes) {
    StoreSample sample = sources.monitor().last();
    if (!sample.isAnswered()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "No replica answers.");
    }
    try {
      return watches
          .get(prefixes, _ -> sources.client().watchPools(prefixes, DELAY))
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

  private static void close(
      @Nullable List<Key> prefixes, @Nullable PoolWatch watch, RemovalCause cause) {
    if (watch != null) {
      watch.close();
    }
  }
}
