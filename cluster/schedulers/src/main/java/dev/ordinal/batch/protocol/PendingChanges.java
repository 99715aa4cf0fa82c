package dev.ordinal.batch.protocol;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gathers the transactions of a mirror until a session reads them. Thread-safe. */
final class PendingChanges {
  /** If more transactions wait, the session reads everything instead. */
  private static final int CHANGES_MAX = 10_000;

  private final List<Touched> changes = new ArrayList<>();
  private @Nullable Catalog seen;
  private boolean hasGap;
  private CompletableFuture<Boolean> next = new CompletableFuture<>();

  /** A batch has a catalog, and the transactions that have led to it unless there is a gap. */
  record Batch(Catalog seen, List<Touched> changes, boolean hasGap) {}

  synchronized void add(Touched change, Catalog after) {
    seen = after;
    hasGap |= change.everything() || changes.size() == CHANGES_MAX;
    if (!hasGap) {
      changes.add(change);
    }
    next.complete(true);
    next = new CompletableFuture<>();
  }

  /** Returns a future that the next transaction completes. */
  synchronized CompletableFuture<Boolean> next() {
    return next;
  }

  synchronized Optional<Batch> take() {
    Optional<Batch> batch =
        Optional.ofNullable(seen).map(last -> new Batch(last, List.copyOf(changes), hasGap));
    seen = null;
    hasGap = false;
    changes.clear();
    return batch;
  }
}
