package dev.ordinal.journal.store;

import org.jspecify.annotations.Nullable;

/**
 * Fills the {@link VersionIndex} from the database in small steps, while slots are applied. A row
 * may be outdated when it is read. But then a checkpoint has put its key, and the index refuses the
 * row.
 */
final class IndexLoader {
  private final StateDatabase database;
  private final VersionIndex index;
  private final int stepRows;

  /** The row at which the next step begins; null when loading is over. */
  private byte @Nullable [] next = {};

  IndexLoader(StateDatabase database, VersionIndex index, int stepRows) {
    this.database = database;
    this.index = index;
    this.stepRows = stepRows;
  }

  /** Returns whether another step is needed. Loading ends early once the index is full. */
  synchronized boolean step() {
    if (next == null) {
      return false;
    }
    try (StateDatabase.Cursor rows = database.bulkCursor(StateFamily.NEWEST, null)) {
      boolean more = rows.seek(next);
      boolean hasRoom = false;
      for (int seen = 0; more && seen < stepRows; seen++) {
        hasRoom |= index.offer(rows.row(), StateBytes.withoutValue(rows.value()));
        more = rows.next();
      }
      if (!more) {
        index.markLoaded();
      }
      next = more && hasRoom ? rows.row() : null;
    }
    return next != null;
  }
}
