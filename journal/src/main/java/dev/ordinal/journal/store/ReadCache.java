package dev.ordinal.journal.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read-through cache of the newest versions as of the last checkpoint. Readers search the {@link
 * DirtyKeys} first, so a commit need not invalidate it.
 *
 * <p>A checkpoint invalidates its keys after it has written them, and before it drops the dirty
 * keys. An invalidation waits for a running load of the same key, so a stale version cannot enter
 * afterwards.
 */
final class ReadCache {
  private final Cache<Key, @Nullable Version> versions;

  ReadCache(long bytesMax) {
    versions =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .weigher(VersionSize::of)
            .executor(Runnable::run)
            .build();
  }

  /** Returns the cached version, or loads it from {@code database}. Null if there is none. */
  @Nullable Version get(Key key, Function<Key, @Nullable Version> database) {
    return versions.get(key, database);
  }

  void remove(Key key) {
    versions.invalidate(key);
  }
}
