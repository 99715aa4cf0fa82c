package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import java.util.List;

/**
 * A task as the API returns it.
 *
 * @param connectivity always {@code CONNECTED}: tasks are placed only with connected agents
 * @param tags empty unless they were asked for
 */
record DescribedTask(
    @JsonUnwrapped Task task,
    long version,
    String connectivity,
    Moment connectivityAt,
    List<Tag> tags) {
  static DescribedTask of(Versioned<Task> task) {
    return of(task, List.of());
  }

  static DescribedTask withTags(Versioned<Task> task, Catalog catalog) {
    return of(task, catalog.tags(ResourceName.of(task.value())));
  }

  static DescribedTask of(Versioned<Task> task, List<Tag> tags) {
    return new DescribedTask(
        task.value().described(), task.version(), "CONNECTED", task.value().createdAt(), tags);
  }
}
