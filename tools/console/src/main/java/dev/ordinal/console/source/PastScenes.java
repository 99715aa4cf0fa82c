package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.view.TaskEntry;
import dev.ordinal.manager.catalog.CatalogHistory;
import dev.ordinal.manager.catalog.CatalogMove;
import dev.ordinal.manager.catalog.ClusterStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * The scenes of earlier moments. Those that the history index covers are rewound from the present.
 * The others are read from the journal, at the cost of the changes since the nearest one.
 */
final class PastScenes {
  private static final int REWOUND_MAX = 16;
  private static final int READ_MAX = 6;
  private static final int READERS_MAX = 4;

  private final ClusterStore store;
  private final CatalogHistory<TaskEntry> history;

  /** Each keeps an old state of the mirror in memory, and is quick to make again. */
  private final Cache<Long, Scene> rewound =
      cache(REWOUND_MAX).expireAfterWrite(Duration.ofMinutes(1)).build();

  private final Cache<Long, Scene> read =
      cache(READ_MAX).expireAfterAccess(Duration.ofMinutes(30)).build();

  /** Bounds the memory of scenes in the making, and the requests that wait for them. */
  private final Semaphore reading = new Semaphore(READERS_MAX);

  PastScenes(ClusterStore store, CatalogHistory<TaskEntry> history) {
    this.store = store;
    this.history = history;
  }

  private static Caffeine<Object, Object> cache(int size) {
    return Caffeine.newBuilder().maximumSize(size).scheduler(Scheduler.systemScheduler());
  }

  /** The scene at an order ID before that of {@code present}. */
  Scene at(long order, Scene present) {
    return history
        .at(order, present.catalog())
        .map(past -> rewound.get(order, _ -> present.rewoundTo(past)))
        .orElseGet(() -> unindexed(order, present));
  }

  private Scene unindexed(long order, Scene present) {
    read.asMap().keySet().removeIf(each -> each < history.floor());
    Scene known = read.getIfPresent(order);
    if (known != null) {
      return known;
    }
    if (!reading.tryAcquire()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "The console is busy reading other moments.");
    }
    try {
      return read.get(order, _ -> fromNearest(order, present));
    } finally {
      reading.release();
    }
  }

  private Scene fromNearest(long order, Scene present) {
    Scene near =
        Stream.concat(Stream.of(present), read.asMap().values().stream())
            .min(Comparator.comparingLong(scene -> Math.abs(scene.catalog().order() - order)))
            .orElseThrow();
    try {
      return move(near, order);
    } catch (OrdinalException e) {
      if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE || near.catalog().order() >= order) {
        throw e;
      }
      // The store may have dropped only the records between the two moments.
      return move(present, order);
    }
  }

  private Scene move(Scene near, long order) {
    CatalogMove move = store.move(near.catalog(), order);
    return move.touched().everything()
        ? new Scene(move.catalog())
        : near.movedTo(move.catalog(), move.touched().tasks());
  }
}
