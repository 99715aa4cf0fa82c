package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Row;
import java.util.List;

/** The rows of a result. */
public sealed interface RowSource {
  RowSource NONE = new Held(List.of());

  /** Rows in memory. */
  record Held(List<Row> rows) implements RowSource {}

  /**
   * At least one row, to be read from the snapshot while the answer is sent.
   *
   * @param bytes of the encoded rows
   * @param pages each of about 1 MiB, or empty
   */
  record Deferred(long bytes, Iterable<List<Row>> pages) implements RowSource {}
}
