package dev.ordinal.journal.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The versions of keys that are read a lot, as the last checkpoint has them. Readers look at the
 * {@link DirtyKeys} first, so a write has nothing to do here.
 *
 * <p>A checkpoint removes its keys after it has written them, and before they leave the changed
 * keys. A removal waits for a lookup of the same key, so no old version comes in after it.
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

  /** The version of {@code key}, from {@code database} unless it is here; null: there is none. */
  @Nullable Version get(Key key, Function<Key, @Nullable Version> database) {
    return versions.get(key, database);
  }

  void remove(Key key) {
    versions.invalidate(key);
  }
}
