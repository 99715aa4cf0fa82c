package dev.ordinal.manager.catalog;

import com.google.common.collect.Maps;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads and writes the rows in which schedulers tell each other what waits. Each row has the lease
 * of its writer, so it ends with that program. Thread-safe.
 */
@Internal
public final class QueueHeadRows implements AutoCloseable {
  private static final Shelf<Object> SHELF = new Shelf<>("queue-heads", Object.class);
  private static final KeyRange ALL = SHELF.range();

  private final LeasedRecords records;

  QueueHeadRows(OrdinalClient client) {
    this.records = new LeasedRecords(client, true);
  }

  /** Returns the rows of a cluster, by scheduler. */
  public static Map<String, Row> in(Catalog seen, String cluster) {
    Map<String, Row> rows = new LinkedHashMap<>();
    seen.view().scan(SHELF.in(cluster).range()).forEach(row -> rows.put(Keys.last(row.key()), row));
    return rows;
  }

  /** Returns the clusters in which a transaction has changed a head. */
  public static Stream<String> changedIn(Touched change) {
    return change.others().stream().filter(ALL::contains).map(key -> Keys.parts(key).get(2));
  }

  /** Writes a row in the background, so that no start waits for it. */
  public void publish(String cluster, String scheduler, Value head) {
    records.enterLater(SHELF.in(cluster).key(scheduler), head);
  }

  /** Deletes the row, whichever copy has written it. A copy that still has work writes it again. */
  public void withdraw(String cluster, String scheduler) {
    records.leaveLater(SHELF.in(cluster).key(scheduler));
  }

  /** Deletes the rows of a scheduler that ends, and waits for that. */
  public void withdraw(String scheduler) {
    Maps.filterKeys(records.all(), key -> Keys.last(key).equals(scheduler)).forEach(records::leave);
  }

  @Override
  public void close() {
    records.close();
  }
}
