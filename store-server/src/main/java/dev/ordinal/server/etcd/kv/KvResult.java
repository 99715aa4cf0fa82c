package dev.ordinal.server.etcd.kv;

import java.util.List;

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
  record Rows(long revision, RowSource rows, boolean more, long count, boolean keysOnly)
      implements KvResult {}

  /** {@code previous} is empty unless it was asked for and the key existed. */
  record Written(long revision, RowSource previous) implements KvResult {}

  /** {@code previous} is empty unless it was asked for. */
  record Deleted(long revision, long count, RowSource previous) implements KvResult {}

  /** The results of the branch that a transaction took. */
  record Branched(long revision, boolean succeeded, List<KvResult> results) implements KvResult {}
}
