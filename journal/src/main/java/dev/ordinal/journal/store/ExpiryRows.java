package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The index of the rows with a time to live. An entry of {@link StateFamily#EXPIRIES} is the BE64
 * deadline followed by the key. Its value is empty. Each save updates the index.
 */
final class ExpiryRows {
  private static final byte[] EMPTY = {};

  private ExpiryRows() {}

  /** An entry is added and removed in turn, so it is never overwritten. */
  static void change(Expiry expiry, boolean isAdded, RowBatch rows) {
    if (isAdded) {
      rows.put(StateFamily.EXPIRIES, entry(expiry), EMPTY);
    } else {
      rows.deleteOnce(StateFamily.EXPIRIES, entry(expiry));
    }
  }

  /** The first {@code max} saved expiries from {@code from} on. */
  static List<Expiry> first(StateDatabase database, Expiry from, int max) {
    List<Expiry> found = new ArrayList<>();
    database.scan(
        StateFamily.EXPIRIES,
        entry(from),
        null,
        (entry, _) -> {
          Key key = Key.wrap(Arrays.copyOfRange(entry, Long.BYTES, entry.length));
          found.add(new Expiry(ByteBuffer.wrap(entry).getLong(), key));
          return found.size() < max;
        });
    return found;
  }

  private static byte[] entry(Expiry expiry) {
    return ByteBuffer.allocate(Long.BYTES + expiry.key().length())
        .putLong(expiry.deadlineMillis())
        .put(expiry.key().bytes())
        .array();
  }
}
