package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** A catalog of rows that do not come from the mirror, such as those of an earlier moment. */
@Internal
public class CatalogRows extends Catalog {
  private static final int KEYS_IN_READ = 128;

  /** Reads {@code rows} without an index. It shares the parsed records of {@code related}. */
  public CatalogRows(ReadView rows, Catalog related) {
    super(rows, related.documents());
  }

  /** The rows of any catalog. */
  public static ReadView of(Catalog catalog) {
    return catalog.view();
  }

  /**
   * An indexed catalog of {@code rows}. It takes the indexes of {@code from}, or empty ones if that
   * has none, and updates them for the {@code changed} keys.
   */
  public static Catalog indexed(Catalog from, ReadView rows, Stream<Key> changed) {
    IndexUpdate update =
        new IndexUpdate(
            from instanceof IndexedCatalog known ? known.indexes() : TreePMap.empty(),
            from.view()::get,
            new Catalog(rows, from.documents()),
            new RecentRankings());
    changed.forEach(key -> update.changed(key, rows.get(key).orElse(null)));
    return new IndexedCatalog(rows, from.documents(), update.finish());
  }

  /** Reads together, because each read may ask the store. */
  @Override
  Stream<Row> taskRows(String cluster, Stream<String> ids) {
    return taskRows(view(), cluster, ids);
  }

  static Stream<Row> taskRows(ReadView view, String cluster, Stream<String> ids) {
    return ids.map(id -> Keys.TASKS.key(cluster, id))
        .gather(Gatherers.windowFixed(KEYS_IN_READ))
        .flatMap(keys -> view.getAll(keys).values().stream());
  }
}
