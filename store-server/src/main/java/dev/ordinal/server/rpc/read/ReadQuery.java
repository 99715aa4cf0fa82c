package dev.ordinal.server.rpc.read;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A validated {@link ReadRequest}.
 *
 * @param keys ascending and distinct; empty if there is a {@code range}
 * @param resumeAt where the next page starts; null for the first page
 * @param rowsMax the most rows in a page
 */
public record ReadQuery(
    List<Key> keys,
    @Nullable KeyRange range,
    @Nullable Key resumeAt,
    int rowsMax,
    boolean keysOnly) {
  public static final int KEYS_MAX = 4096;

  /** The most rows in one page, whatever the client asks for. */
  static final int ROWS_MAX = 65_536;

  /**
   * The smallest key. Clients read it to learn an order ID, so asking for it takes no right. Its
   * row is returned only to callers that may read it.
   */
  static final Key PROBE = Key.wrap(new byte[1]);

  public ReadQuery {
    keys = List.copyOf(keys);
  }

  /** Throws {@link RequestFailure} if the request is invalid. */
  public static ReadQuery of(ReadRequest request) {
    if (request.hasRange() == (request.getKeysCount() > 0)) {
      throw Errors.of(
          ErrorReason.KEYS_OR_RANGE,
          "exactly one of keys and range must be given, was "
              + (request.hasRange() ? "both" : "neither"));
    }
    Key resumeAt = null;
    if (!request.getContinuation().isEmpty()) {
      resumeAt = key(request.getContinuation());
      if (!request.hasAt()) {
        throw Errors.of(
            ErrorReason.CONTINUATION_WITHOUT_AT,
            "a continuation needs the order ID of the page before in at");
      }
    }
    return new ReadQuery(
        keys(request.getKeysList()),
        request.hasRange() ? range(request.getRange()) : null,
        resumeAt,
        rows(request.getLimit()),
        request.getKeysOnly());
  }

  /** Whether it is cheap enough to run on an event loop. */
  boolean isSmall() {
    return range == null && keys.size() <= 16;
  }

  /** The page after one that ended before {@code key}. */
  ReadQuery from(Key key) {
    return new ReadQuery(keys, range, key, rowsMax, keysOnly);
  }

  boolean hasProbe() {
    return !keys.isEmpty() && keys.getFirst().equals(PROBE);
  }

  public ReadQuery withoutProbe() {
    return hasProbe()
        ? new ReadQuery(keys.subList(1, keys.size()), range, resumeAt, rowsMax, keysOnly)
        : this;
  }

  /** The keys that no earlier page had. */
  List<Key> keysLeft() {
    return resumeAt == null
        ? keys
        : keys.stream().filter(key -> key.compareTo(resumeAt) >= 0).toList();
  }

  /**
   * The part of {@code range} from a continuation on. Rights cover the range, so it never grows.
   */
  static KeyRange rest(KeyRange range, Key continuation) {
    if (range.contains(continuation)) {
      return new KeyRange(continuation, range.end());
    }
    return continuation.compareTo(range.start()) < 0
        ? range
        : new KeyRange(continuation, continuation);
  }

  static int rows(int limit) {
    return limit == 0 ? ROWS_MAX : (int) Math.min(Integer.toUnsignedLong(limit), ROWS_MAX);
  }

  /** Ascending and distinct. Throws {@link RequestFailure} if one is invalid. */
  public static List<Key> keys(List<ByteString> sent) {
    TreeSet<Key> keys = new TreeSet<>();
    for (ByteString key : sent) {
      if (key.isEmpty()) {
        throw Errors.of(ErrorReason.EMPTY_KEY, "a key must have at least 1 byte");
      }
      keys.add(key(key));
    }
    return new ArrayList<>(keys);
  }

  /** Throws {@link RequestFailure} if it is invalid. */
  public static KeyRange range(Range range) {
    Key start = key(range.getStart());
    Key end = range.getEnd().isEmpty() ? null : key(range.getEnd());
    if (end != null && end.compareTo(start) < 0) {
      throw Errors.of(
          ErrorReason.RANGE_INVERTED,
          "a range must not end before its start: start %s, end %s".formatted(start, end));
    }
    return new KeyRange(start, end);
  }

  public static Key key(ByteString bytes) {
    int allowed = Limits.STANDARD.keyBytesMax();
    // A continuation is the successor of a key, one byte longer.
    if (bytes.size() > allowed + 1) {
      throw Errors.limit("key bytes", bytes.size(), allowed);
    }
    return Key.wrap(bytes.toByteArray());
  }
}
