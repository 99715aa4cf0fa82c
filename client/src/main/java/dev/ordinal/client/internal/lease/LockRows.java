package dev.ordinal.client.internal.lease;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.Writes;
import dev.ordinal.client.internal.wire.Utf8;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The rows that one acquisition of a lock writes. One of them has a unique value, which guards all
 * its later transactions. So they are idempotent, and never touch the key of a later owner, even
 * one with the same proposal and lease.
 *
 * @param puts the first has the key of the lock
 */
record LockRows(Lease lease, List<Operation.Put> puts) {
  /**
   * The prefix of the rows that identify campaigns. 16 characters, a slash and the election's key
   * follow. The store checks access to such a row by the election's key.
   */
  private static final String CAMPAIGNS = "ordinal/campaign/";

  static LockRows ofLock(Key key, Lease lease, long nonce) {
    return new LockRows(lease, List.of(put(key, unique(lease, nonce), lease)));
  }

  /** A proposal need not be unique, so a second row has the unique value. */
  static LockRows ofCampaign(Key key, Value proposal, Lease lease, long nonce) {
    Operation.Put mark = put(campaignKey(key), unique(lease, nonce), lease);
    return new LockRows(lease, List.of(put(key, proposal, lease), mark));
  }

  /**
   * All candidates use the same row, so a winner voids the guards of a leader whose key was
   * deleted. A very long key is truncated: its start still matches the same access prefixes, and
   * the hash tells it from others.
   */
  private static Key campaignKey(Key election) {
    long hash = Hashing.sha256().hashBytes(election.toBytes()).asLong();
    ByteString whole =
        Utf8.of("%s%016x/".formatted(CAMPAIGNS, hash)).concat(Internals.bytes(election));
    return Internals.key(whole.substring(0, Math.min(whole.size(), Key.BYTES_MAX)));
  }

  private static Value unique(Lease lease, long nonce) {
    return Value.of(String.format(Locale.ROOT, "lease %d, lock %016x", lease.id(), nonce));
  }

  private static Operation.Put put(Key key, Value value, Lease lease) {
    return new Operation.Put(key, value, Tenure.leased(lease), false);
  }

  Key key() {
    return puts.get(0).key();
  }

  Value value() {
    return puts.get(0).value();
  }

  List<Key> keys() {
    return puts.stream().map(Operation.Put::key).toList();
  }

  /**
   * Reads which rows the acquisition at {@code token} has lost. Each key maps to "deleted" or
   * "overwritten". A put of the same value is no loss, because the guards still hold.
   */
  CompletableFuture<Map<Key, String>> losses(Snapshot snapshot, OrderId token) {
    return snapshot.getAllAsync(keys()).thenApply(present -> losses(present, token));
  }

  private Map<Key, String> losses(Map<Key, Row> present, OrderId token) {
    Map<Key, String> losses = new LinkedHashMap<>();
    for (Operation.Put put : puts) {
      Row row = present.get(put.key());
      if (row == null || isRecreated(row, token)) {
        losses.put(put.key(), "deleted");
      } else if (!row.content().equals(put.value())) {
        losses.put(put.key(), "overwritten");
      }
    }
    return losses;
  }

  /** A later leader may have the same proposal. The value of a plain lock is unique. */
  private boolean isRecreated(Row row, OrderId token) {
    return puts.size() > 1 && row.key().equals(key()) && !row.createdAt().equals(token);
  }

  <B extends Writes<B>> B guards(B transaction) {
    B guarded = transaction.require(lease.guard());
    for (Operation.Put put : puts) {
      guarded = guarded.require(Guard.valueEquals(put.key(), put.value()));
    }
    return guarded;
  }

  Transaction acquire() {
    Transaction.Builder acquire = Transaction.blind().require(Guard.absent(key()));
    puts.forEach(acquire::operation);
    return acquire.build();
  }

  Transaction release() {
    Transaction.Builder release = guards(Transaction.blind());
    keys().forEach(release::delete);
    return release.build();
  }
}
