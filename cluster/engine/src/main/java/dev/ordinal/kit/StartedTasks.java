package dev.ordinal.kit;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells for one pass which tasks of a scheduler exist, archived or not. */
final class StartedTasks {
  private static final int KEYS_IN_READ = 1_000;

  private final Catalog all;
  private final Scheduler.Identity self;
  private final Map<String, Boolean> known = new HashMap<>();

  StartedTasks(Catalog seen, Scheduler.Identity self) {
    this.all = Archive.including(seen);
    this.self = self;
  }

  /** Asks the archive for the first attempts of many wishes at once. */
  void prefetch(Stream<Wish.Run> wishes) {
    if (Archive.isIncludedIn(all)) {
      wishes
          .flatMap(wish ->
              IntStream.range(0, wish.count()).mapToObj(index -> self.taskId(wish.name(), index)))
          .map(id -> Keys.TASKS.key(self.cluster(), id))
          .gather(Gatherers.windowFixed(KEYS_IN_READ))
          .forEach(this::read);
    }
  }

  private void read(List<Key> keys) {
    Map<Key, Row> found = all.view().getAll(keys);
    keys.forEach(key -> known.put(Keys.last(key), found.containsKey(key)));
  }

  boolean contains(String id) {
    Boolean exists = known.get(id);
    return exists == null ? all.hasTask(self.cluster(), id) : exists;
  }
}
