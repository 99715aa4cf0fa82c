package dev.ordinal.manager.catalog;

import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the IDs of archived tasks without reading the tasks. */
@Internal
public final class ArchiveIndex {
  private static final int PAGE_ROWS = 32;

  private ArchiveIndex() {}

  /** Holds the IDs of tasks that were archived together, the last to end first. */
  public record Ids(List<String> ids) {}

  /**
   * Returns the IDs, roughly the last to end first. It reads only as far as needed.
   *
   * @param group null: any
   * @param sinceMillis tasks that ended earlier may be left out
   */
  public static Stream<String> newestIds(
      Catalog seen, String cluster, @Nullable String group, long sinceMillis) {
    KeyRange range =
        new KeyRange(
            ArchiveKeys.index(cluster, group, Long.MAX_VALUE, ""),
            ArchiveKeys.index(cluster, group, sinceMillis, "~"));
    return seen.documents()
        .archive()
        .filter(archive -> archive.mayHaveRows(seen.view()))
        .map(archive -> archive.scan(seen.view(), range, PAGE_ROWS))
        .orElseGet(Stream::empty)
        .flatMap(row -> seen.documents().tryReadPart(row, Ids.class).stream())
        .flatMap(list -> list.ids.stream());
  }
}
