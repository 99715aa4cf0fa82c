package dev.ordinal.manager.catalog;

import java.util.List;
import java.util.stream.Stream;

/**
 * A kind of record that the catalog stores without knowing it, such as those of a scheduler.
 *
 * @param name the records have the keys {@code ecs/NAME/FOLDER/.../RECORD}
 * @param folders empty for the whole shelf
 */
public record Shelf<T>(String name, Class<T> type, List<String> folders) {
  public Shelf {
    folders = List.copyOf(folders);
  }

  /** The whole shelf. */
  public Shelf(String name, Class<T> type) {
    this(name, type, List.of());
  }

  /** The part of the shelf in these folders, such as a cluster and a service. */
  public Shelf<T> in(String... more) {
    return new Shelf<>(name, type, Stream.concat(folders.stream(), Stream.of(more)).toList());
  }
}
