package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.store.PageLimit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts and bounds the rows of one answer. etcd's API returns them all in a single message. A
 * short answer holds its rows. A long one defers them: they are only measured at first.
 */
public final class AnswerSize {
  /** About the heap of a row beside its key and value, which exceeds its encoded numbers. */
  private static final int ROW_BYTES = 160;

  private final long heapBytesMax;
  private final long bytesMax;
  private final @Nullable Encoding encoding;
  private long heapBytes;
  private long bytes;

  /** Tells the length of a row in an answer, without its value at hand. */
  public interface Encoding {
    long bytesOf(Row row, int valueBytes);
  }

  /** The rows do not fit the heap that the answer may take. */
  public static final class HeapExceeded extends RuntimeException {
    private HeapExceeded() {
      super(null, null, false, false);
    }
  }

  private AnswerSize(long heapBytesMax, long bytesMax, @Nullable Encoding encoding) {
    this.heapBytesMax = heapBytesMax;
    this.bytesMax = bytesMax;
    this.encoding = encoding;
  }

  /** For an answer that holds its rows. */
  public static AnswerSize holding(long heapBytesMax) {
    return new AnswerSize(heapBytesMax, 0, null);
  }

  /** For an answer that defers up to {@code bytesMax} of rows. It needs heap only to sort. */
  public static AnswerSize deferring(long heapBytesMax, long bytesMax, Encoding encoding) {
    return new AnswerSize(heapBytesMax, bytesMax, encoding);
  }

  public long heapBytes() {
    return heapBytes;
  }

  boolean defers() {
    return encoding != null;
  }

  /** Throws {@link HeapExceeded} at the limit. */
  void hold(Row row) {
    heapBytes += heapOf(row);
    if (heapBytes > heapBytesMax) {
      throw new HeapExceeded();
    }
  }

  void release(Row row) {
    heapBytes -= heapOf(row);
  }

  /** Counts a deferred row, and returns its length. Throws {@link EtcdFailure} at the limit. */
  long measure(Row row, int valueBytes) {
    long length = Objects.requireNonNull(encoding).bytesOf(row, valueBytes);
    bytes += length;
    if (bytes > bytesMax) {
      throw EtcdFailure.own(
          Code.RESOURCE_EXHAUSTED,
          "the answer exceeds the "
              + (bytesMax >> 20)
              + " MiB of --etcd-max-answer-mib; read in pages with a limit");
    }
    return length;
  }

  private static long heapOf(Row row) {
    return ROW_BYTES + row.key().length() + PageLimit.bytesOf(row.version().state());
  }
}
