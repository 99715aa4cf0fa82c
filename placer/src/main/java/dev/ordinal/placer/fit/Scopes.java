package dev.ordinal.placer.fit;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The keys that the placer follows: single keys, and all pools under some prefixes. A prefix is
 * loaded in pages, so that a large one delays no other call.
 */
final class Scopes {
  private static final PageLimit PAGE = new PageLimit(2_048, 1 << 20);
  private static final int PREFIXES_PER_PAGE = 16;
  private static final int ENTRY_BYTES = 192;

  private final PrefixMap<Scope> prefixes = new PrefixMap<>();
  private final Queue<Scope> loading = new ArrayDeque<>();

  /** With whether each was needed since the last sweep. */
  private final Map<Key, Boolean> keys = new HashMap<>();

  private static final class Scope {
    final Key prefix;
    @Nullable Key loadFrom;
    boolean isUsed;

    Scope(Key prefix) {
      this.prefix = prefix;
      this.loadFrom = prefix;
    }
  }

  /** Follows a prefix from now on. Returns whether it is loaded. */
  boolean require(Key prefix) {
    List<Scope> wider = prefixes.over(prefix);
    Scope scope =
        wider.stream()
            .filter(each -> each.loadFrom == null)
            .findFirst()
            .orElseGet(() -> prefixes.obtain(prefix, this::begin));
    scope.isUsed = true;
    return scope.loadFrom == null;
  }

  private Scope begin(Key prefix) {
    Scope scope = new Scope(prefix);
    loading.add(scope);
    return scope;
  }

  /** Follows a key from now on. Returns whether the caller must load it. */
  boolean requireKey(Key key) {
    return keys.put(key, true) == null;
  }

  boolean covers(Key key) {
    return keys.containsKey(key) || !prefixes.over(key).isEmpty();
  }

  boolean isLoading() {
    return !loading.isEmpty();
  }

  /**
   * Reads about one page. Small prefixes share it, so that calls which come together are tried
   * together. The changes of a prefix are followed from its first page on, so each page may be read
   * at a later order ID.
   */
  List<Row> loadPage(SnapshotReader rows, long order) {
    List<Row> found = new ArrayList<>();
    for (int left = Math.min(loading.size(), PREFIXES_PER_PAGE);
        left > 0 && found.size() < PAGE.rowsMax();
        left--) {
      found.addAll(loadNext(rows, order));
    }
    return found;
  }

  private List<Row> loadNext(SnapshotReader rows, long order) {
    Scope scope = loading.remove();
    KeyRange rest =
        new KeyRange(Objects.requireNonNull(scope.loadFrom), KeyRange.under(scope.prefix).end());
    ScanPage page = rows.scan(rest, order, PAGE);
    scope.loadFrom = page.resumeAt();
    if (scope.loadFrom != null) {
      loading.add(scope);
    }
    return page.rows();
  }

  /** Drops what was not needed since the last sweep. Returns whether there was any. */
  boolean sweep() {
    List<Scope> unused = prefixes.values().stream().filter(scope -> !scope.isUsed).toList();
    unused.forEach(scope -> prefixes.remove(scope.prefix));
    loading.removeIf(scope -> !scope.isUsed);
    prefixes.values().forEach(scope -> scope.isUsed = false);
    boolean hadUnusedKeys = keys.values().removeIf(isUsed -> !isUsed);
    keys.replaceAll((_, _) -> false);
    return hadUnusedKeys || !unused.isEmpty();
  }

  long bytes() {
    return (long) ENTRY_BYTES * (keys.size() + prefixes.values().size());
  }
}
