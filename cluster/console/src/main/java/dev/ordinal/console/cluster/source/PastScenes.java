package dev.ordinal.console.cluster.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.cluster.view.TaskEntry;
import dev.ordinal.console.past.HistoryIndex;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Keeps the scenes of the earlier moments that were shown last. */
final class PastScenes {
  private static final int REWOUND_MAX = 16;
  private static final int READ_MAX = 4;
  private static final int READERS_MAX = 4;

  private final HistoryIndex<TaskEntry> history;

  /** Each keeps an old state of the mirror in memory, and is quick to make again. */
  private final Cache<Long, Scene> rewound =
      cache(REWOUND_MAX).expireAfterWrite(Duration.ofMinutes(1)).build();

  private final Cache<Long, Scene> read =
      cache(READ_MAX).expireAfterAccess(Duration.ofMinutes(10)).build();

  /** Bounds the memory of scenes in the making, and the requests that wait for them. */
  private final Semaphore reading = new Semaphore(READERS_MAX);

  PastScenes(HistoryIndex<TaskEntry> history) {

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
      return read.get(order, _ -> present.rewoundTo(history.read(order, present.catalog())));
    } finally {
      reading.release();
    }
  }
}
