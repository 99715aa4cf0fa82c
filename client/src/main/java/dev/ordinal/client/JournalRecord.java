package dev.ordinal.client;

import dev.ordinal.common.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The journal's record of a committed transaction.
 *
 * @param changes one per key, in key order; in a filtered subscription, only those under its
 *     prefixes
 */
public record JournalRecord(
    OrderId order, Author author, Map<String, String> labels, List<Change> changes, Value digest) {
  public JournalRecord {
    labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    changes = List.copyOf(changes);
  }

  /** Decodes a record as the store sends it. */
  @Internal
  public static JournalRecord of(dev.ordinal.proto.store.v1.Record message) {
    try {
      return RecordDecoder.decode(message.toByteString().newCodedInput()).record();
    } catch (IOException e) {
      throw new UncheckedIOException("a message in memory is well-formed", e);
    }
  }

  /**
   * The origin of a record.
   *
   * @param slot its position in the replicated log
   * @param session the session that committed it; 0 for none
   * @param sequence its number in that session; 0 for none
   */
  public record Author(long slot, long session, long sequence) {}
}
