package dev.ordinal.testkit.judge;

import com.google.common.base.Suppliers;
import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Value;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Task;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/** The tasks of one cluster as of the last commit, which no mirror may have yet. */
final class StoredTasks {

  private static final String PREFIX = "ecs/tasks/";
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final String prefix;

  /** By ID. A row is parsed when it is first needed. */
  private final Map<String, Supplier<Task>> tasks = new HashMap<>();

  StoredTasks(String cluster) {
    this.prefix = PREFIX + cluster + "/";
  }

  void apply(JournalRecord record) {
    for (Change change : record.changes()) {
      id(change)
          .ifPresent(id -> {
            if (change.isDeletion()) {
              tasks.remove(id);
            } else {
              tasks.put(id, Suppliers.memoize(() -> read(change).orElseThrow()));
            }
          });
    }
  }

  Optional<Task> task(String id) {
    return Optional.ofNullable(tasks.get(id)).map(Supplier::get);
  }

  /** The ID of the task that was written or deleted; empty: it is another row. */
  Optional<String> id(Change change) {
    String key = change.key().text();
    return key.startsWith(prefix) ? Optional.of(key.substring(prefix.length())) : Optional.empty();
  }

  /** The task that was written, in any cluster. */
  static Optional<Task> read(Change change) {
    return change.key().text().startsWith(PREFIX) && change.content() instanceof Value value
        ? Optional.of(MAPPER.readValue(value.toBytes(), Task.class))
        : Optional.empty();
  }
}
