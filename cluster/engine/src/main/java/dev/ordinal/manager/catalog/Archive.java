package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the ended tasks that have left memory. A {@link ClusterStore} mirrors live work and the
 * latest ends. Older ends stay in the store until they expire.
 */
public final class Archive {
  private static final int IDS_A_READ = 128;

  /** A request may name anything, also what is no valid key. */
  private static final Pattern ID = Pattern.compile("[\\w-]{1,64}");

  private Archive() {}

  /**
   * Returns the same state with the archived tasks and their tags. Its reads ask the store for what
   * {@code seen} lacks. So prefer a task's ID or group to a list of the whole cluster.
   */
  public static Catalog including(Catalog seen) {
    ArchiveReader archive = seen.documents().archive().orElse(null);
    if (archive == null || isIncludedIn(seen) || !archive.mayHaveRows(seen.view())) {
      return seen;
    }
    ArchiveView view = new ArchiveView(seen.view(), archive);
    return seen instanceof IndexedCatalog indexed
        ? new ArchiveCatalog(indexed, view)
        : new CatalogRows(view, seen);
  }

  /** Returns whether the reads of a catalog may ask the archive. */
  @Internal
  public static boolean isIncludedIn(Catalog seen) {
    return seen.view() instanceof ArchiveView;
  }

  /** Returns the tasks of {@link ArchiveIndex#newestIds}. */
  @Internal
  public static Stream<Task> newest(
      Catalog seen, String cluster, @Nullable String group, long sinceMillis) {
    return tasks(seen, cluster, ArchiveIndex.newestIds(seen, cluster, group, sinceMillis));
  }

  /** Returns the tasks with these IDs in their order, also those that never had an instance. */
  @Internal
  public static Stream<Task> tasks(Catalog seen, String cluster, Stream<String> ids) {
    Catalog all = including(seen);
    return ids.gather(Gatherers.windowFixed(IDS_A_READ))
        .flatMap(some -> UnplacedRows.anyTasks(all, cluster, some));
  }

  /** Reads these tasks into the cache with one request, for a caller that asks for each in turn. */
  @Internal
  public static void prefetch(Catalog seen, String cluster, Stream<String> ids) {
    Catalog all = including(seen);
    if (isIncludedIn(all)) {
      var _ =
          all.view()
              .getAll(
                  ids.filter(ID.asMatchPredicate())
                      .map(id -> Keys.TASKS.key(cluster, id))
                      .toList());
    }
  }

  /** Returns where a task is stored. {@code live} does not include the archive. */
  @Internal
  public static Key keyOf(Catalog live, Task task) {
    Key key =
        task.isPlaced() ? Keys.TASKS.key(task.clusterName(), task.id()) : UnplacedRows.key(task);
    return live.view().get(key).isPresent() ? key : ArchiveKeys.of(key);
  }

  /** Returns a counter of {@link Keys#ARCHIVE_SIZE}, or 0 if it is missing. */
  @Internal
  public static long size(Catalog seen, Key counter) {
    return seen.view().get(counter).map(row -> row.counter().value()).orElse(0L);
  }
}
