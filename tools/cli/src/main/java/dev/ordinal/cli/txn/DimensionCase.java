package dev.ordinal.cli.txn;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds where {@code setCapacity} adds a dimension such as {@code CPU} beside {@code cpu}. */
public final class DimensionCase {
  private DimensionCase() {}

  /** There are none if the pools cannot be read. The commit then reports the reason. */
  public static List<String> warnings(TransactionFile file, Snapshot snapshot) {
    var settings = file.operations().filter(each -> each.setCapacity() != null).toList();
    try {
      Map<Key, Row> pools =
          snapshot.getAll(settings.stream().map(each -> Key.of(each.key())).distinct().toList());
      return settings.stream()
          .flatMap(each ->
              Optional.ofNullable(pools.get(Key.of(each.key())))
                  .filter(Row::isPool)
                  .flatMap(
                      row -> warning(row, Objects.requireNonNull(each.setCapacity()).dimension()))
                  .stream())
          .toList();
    } catch (OrdinalException unread) {
      return List.of();
    }
  }

  private static Optional<String> warning(Row pool, String dimension) {
    List<String> present = pool.pool().dimensions();
    return present.stream()
        .filter(name -> name.equalsIgnoreCase(dimension) && !present.contains(dimension))
        .findFirst()
        .map(name ->
            "%s has the dimension %s; setCapacity of %s does not change it, because case matters"
                .formatted(pool.key(), name, dimension));
  }
}
