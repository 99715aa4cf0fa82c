package dev.ordinal.kit;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Receipts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells for one pass which tasks of a scheduler have started: they exist, or have left a receipt.
 */
final class StartedTasks {
  private static final int TASKS_IN_READ = 500;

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
          .gather(Gatherers.windowFixed(TASKS_IN_READ))
          .forEach(this::read);
    }
  }

  private void read(List<String> ids) {
    Map<Key, Row> found = all.view().getAll(ids.stream().flatMap(this::proofs).toList());
    ids.forEach(id -> known.put(id, proofs(id).anyMatch(found::containsKey)));
  }

  private Stream<Key> proofs(String id) {
    return Stream.of(Keys.TASKS.key(self.cluster(), id), Receipts.key(self.cluster(), id));
  }

  boolean contains(String id) {
    Boolean exists = known.get(id);
    return exists == null ? proofs(id).anyMatch(key -> all.view().get(key).isPresent()) : exists;
  }
}
