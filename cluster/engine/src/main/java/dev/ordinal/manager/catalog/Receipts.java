package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The proofs that tasks of users' schedulers have run. A receipt is an empty row in the archive. It
 * outlives a task that is deleted early, so that its wish does not run again.
 */
@Internal
public final class Receipts {
  static final Key COUNTER = Keys.ARCHIVE_SIZE.key("receipts");

  private Receipts() {}

  /** Returns the key under which {@link Archive#including} shows the receipt of a task. */
  public static Key key(String cluster, String task) {
    return Key.of(Keys.path("receipts", cluster, task));
  }

  /** Returns which of these tasks need a receipt when they leave the task table. */
  static Predicate<EndedTask> due(Clusters store, List<EndedTask> tasks) {
    Predicate<EndedTask> isWished = task -> task.group().startsWith(Entitlement.KIT_GROUP);
    if (tasks.stream().noneMatch(isWished)) {
      return isWished;
    }
    Catalog seen = store.latest();
    OutcomeRetention retention = OutcomeRetention.of(seen);
    Predicate<EndedTask> seemsKept = endedSince(retention.cutoff(seen.documents().now()));
    return tasks.stream().filter(isWished).allMatch(seemsKept)
        ? isWished
        : isWished.and(endedSince(retention.cutoff(new StoreClock(store).verified())));
  }

  private static Predicate<EndedTask> endedSince(Moment cutoff) {
    return task -> task.endMillis() >= cutoff.millis();
  }

  /** Writes the receipts of tasks, the last to end last, as a bundle with this name. */
  static void write(Draft draft, List<EndedTask> tasks, String name) {
    Map<Key, Value> rows = new LinkedHashMap<>();
    tasks.forEach(task -> rows.put(ArchiveKeys.of(key(task.cluster(), task.id())), Value.of("")));
    Bundle.write(
        draft,
        Bundle.Kind.RECEIPTS.key(tasks.getLast().endMillis(), name),
        rows,
        COUNTER,
        tasks.size());
  }
}
