package dev.ordinal.client;

import com.google.common.collect.ImmutableMap;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The journal's record of a committed transaction.
 *
 * @param labels see {@link Transaction.Builder#label}
 * @param changes one per key, in key order; in a filtered subscription, only those under its
 *     prefixes
 * @param digest a hash of the whole journal through this record
 * @param time when the leader accepted it, in milliseconds. It never falls from one record to the
 *     next, unless a clock was set back by more than a minute. It is empty for the oldest records
 *     of a store that began without times
 * @param caller an identity. Empty for an anonymous caller and for the store's own records. While
 *     access control is on, only subscribers with {@code admin} on all keys see it
 */
public record JournalRecord(
    OrderId order,
    Author author,
    Map<String, String> labels,
    List<Change> changes,
    Value digest,
    Optional<Instant> time,
    Optional<String> caller) {
  /** Copies the collections. */
  public JournalRecord {
    labels = ImmutableMap.copyOf(labels);
    changes = List.copyOf(changes);
  }

  /** A copy with other changes, such as a selection of them. */
  public JournalRecord withChanges(List<Change> others) {
    return new JournalRecord(order, author, labels, others, digest, time, caller);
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
