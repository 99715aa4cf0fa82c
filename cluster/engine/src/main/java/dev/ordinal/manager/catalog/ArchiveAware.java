package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records which schedulers of users look into the archive. One with the libraries of 0.4.0 does
 * not, and would run a wish again when its task is archived.
 */
@Internal
public final class ArchiveAware {
  private static final Shelf<Boolean> SHELF = new Shelf<>("archive-aware", Boolean.class);

  /** A group with fewer stopped tasks takes too little memory to need a row. */
  private static final int STOPPED_MIN = 500;

  private ArchiveAware() {}

  /** Records that the scheduler of a group does, once that matters. */
  public static void declare(Clusters store, String cluster, String group) {
    Catalog seen = store.latest();
    if (seen.taskGroups(cluster).getOrDefault(group, TaskGroup.EMPTY).stopped().size()
            >= STOPPED_MIN
        && SHELF.in(cluster).version(seen, group) == 0) {
      boolean _ =
          store.change(draft -> {
            draft.put(SHELF.in(cluster), group, true);
            return true;
          });
    }
  }

  public static Set<Touched.Name> groups(Catalog seen) {
    return keys(seen).map(ArchiveAware::group).collect(Collectors.toSet());
  }

  /** Returns the rows of groups that have no task in memory. */
  static Stream<Key> orphans(Catalog seen) {
    return keys(seen).filter(key -> !seen.groups(group(key).cluster()).contains(group(key).name()));
  }

  private static Stream<Key> keys(Catalog seen) {
    return seen.view().scan(SHELF.range()).map(Row::key);
  }

  private static Touched.Name group(Key key) {
    return new Touched.Name(Keys.parts(key).get(2), Keys.last(key));
  }
}
