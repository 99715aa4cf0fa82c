package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.store.PageLimit;

/** Bounds the rows that one answer holds. etcd's API returns them all in a single message. */
public final class AnswerSize {
  /** About the heap of a row beside its key and value, which exceeds its encoded numbers. */
  private static final int ROW_BYTES = 160;

  private final long bytesMax;
  private long bytes;

  public AnswerSize(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** An upper bound for the encoded rows. */
  public long bytes() {
    return bytes;
  }

  /** Throws {@link EtcdFailure} at the limit. */
  void add(Row row, boolean withValue) {
    bytes += of(row, withValue);
    if (bytes > bytesMax) {
      throw EtcdFailure.own(
          Code.RESOURCE_EXHAUSTED,
          "the answer exceeds "
              + (bytesMax >> 20)
              + " MiB; read in pages with a limit, or give the replica more memory."
              + " Any writes of the request have taken effect");
    }
  }

  void remove(Row row, boolean withValue) {
    bytes -= of(row, withValue);
  }

  private static long of(Row row, boolean withValue) {
    long value = withValue ? PageLimit.bytesOf(row.version().state()) : 0;
    return ROW_BYTES + row.key().length() + value;
  }
}
