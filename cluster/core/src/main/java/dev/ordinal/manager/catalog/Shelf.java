package dev.ordinal.manager.catalog;

import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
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

  /** The names of its records that begin with {@code prefix}, in order. None is parsed. */
  @Internal
  public Stream<String> names(Catalog seen, String prefix) {
    String start = Keys.all(this).start().text();
    return seen.view()
        .scan(KeyRange.prefix(start + prefix))
        .map(row -> row.key().text().substring(start.length()));
  }

  /** The part of the shelf in these folders, such as a cluster and a service. */
  public Shelf<T> in(String... more) {
    return new Shelf<>(name, type, Stream.concat(folders.stream(), Stream.of(more)).toList());
  }
}
