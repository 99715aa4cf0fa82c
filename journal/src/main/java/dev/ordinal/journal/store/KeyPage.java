package dev.ordinal.journal.store;

import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keys of a range without their values, ascending.
 *
 * @param resumeAt where the next page starts; null: this was the last page. The next page can still
 *     turn out empty
 */
public record KeyPage(List<Entry> entries, @Nullable Key resumeAt) {
  /** A key with the header of its version. */
  public record Entry(Key key, VersionHeader header) {}

  public KeyPage {
    entries = List.copyOf(entries);
  }
}
