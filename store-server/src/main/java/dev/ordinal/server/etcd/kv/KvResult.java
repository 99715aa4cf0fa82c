package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a {@link KvOp}. */
public sealed interface KvResult {
  /** The revision of the store after the operation. */
  long revision();

  /**
   * The result of a range read.
   *
   * @param more whether the limit left keys out
   * @param count all keys of the range, before limit and filters
   * @param keysOnly whether the values of {@code rows} must be left out
   */
  record Rows(long revision, List<Row> rows, boolean more, long count, boolean keysOnly)
      implements KvResult {}

  /** {@code previous} is null unless it was asked for and the key existed. */
  record Written(long revision, @Nullable Row previous) implements KvResult {}

  /** {@code previous} is empty unless it was asked for. */
  record Deleted(long revision, long count, List<Row> previous) implements KvResult {}

  /** The results of the branch that a transaction took. */
  record Branched(long revision, boolean succeeded, List<KvResult> results) implements KvResult {}
}
