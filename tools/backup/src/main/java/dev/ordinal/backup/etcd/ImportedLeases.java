package dev.ordinal.backup.etcd;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.validation.LeaseView;
import dev.ordinal.proto.backup.v1.LeaseList;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Collects etcd's leases and their keys. Methods throw {@link BackupException} for what the store
 * could not hold, which also bounds the memory of an import.
 */
final class ImportedLeases {
  /**
   * For a lease that ended after the imported revision. Its keys are deleted soon after the start.
   */
  private static final long ENDED_SECONDS = 1;

  /** An owner gets this long to renew its lease in the new store, unless the lease is shorter. */
  private static final long RECONNECT_SECONDS = 60;

  private final Map<Long, Attached> byId = new HashMap<>();
  private LeaseList.Builder untaken = LeaseList.newBuilder();
  private final LeaseBounds bounds;
  private long keyCount;
  private long heapBytes;

  ImportedLeases(LeaseBounds bounds) {
    this.bounds = bounds;
  }

  private static final class Attached {
    private int keys;
    private long keyBytes;
  }

  int count() {
    return byId.size();
  }

  void add(long id, long seconds, long remainingSeconds) {
    if (id < 0) {
      throw Kind.REFUSED.of(
          "lease %d has a negative ID, which Ordinal does not allow: revoke it in etcd", id);
    }
    long millis = TimeUnit.SECONDS.toMillis(seconds);
    if (millis > Limits.LONG_TTL_MILLIS_MAX) {
      throw Kind.REFUSED.of(
          "lease %x was granted for %d s, and Ordinal allows %d s: give its keys a shorter lease",
          id, seconds, Duration.ofMillis(Limits.LONG_TTL_MILLIS_MAX).toSeconds());
    }
    byId.put(id, new Attached());
    if (byId.size() > LeaseBounds.LEASES_MAX) {
      throw Kind.REFUSED.of(
          "etcd has more than the %d leases that Ordinal allows: revoke some",
          LeaseBounds.LEASES_MAX);
    }
    // etcd rounds down, and the new store's clock starts at 0. No deadline gives the full time.
    long left = Math.max(remainingSeconds + 1, RECONNECT_SECONDS);
    long deadline = left < seconds ? TimeUnit.SECONDS.toMillis(left) : 0;
    untaken.addLeases(
        BackupCodec.toMessage(new SideEffects.Terms(id, millis, deadline, Ownership.NOBODY)));
  }

  void attach(long id, Key key) {
    if (!byId.containsKey(id)) {
      add(id, ENDED_SECONDS, 0);
    }
    Attached lease = Objects.requireNonNull(byId.get(id));
    lease.keys++;
    lease.keyBytes += key.length();
    if (lease.keys > Limits.BULK_KEYS_MAX || lease.keyBytes > Limits.BULK_KEY_BYTES_MAX) {
      throw Kind.REFUSED.of(
          "lease %x has more than %d keys or %d bytes of keys, which Ordinal does not allow: spread"
              + " them over several leases",
          id, Limits.BULK_KEYS_MAX, Limits.BULK_KEY_BYTES_MAX);
    }
    keyCount++;
    heapBytes += LeaseView.bytesOf(key);
    if (keyCount > bounds.keysMax()
        || heapBytes + byId.size() * LeaseView.LEASE_BYTES > bounds.bytesMax()) {
      throw Kind.REFUSED.of(
          "etcd's keys with a lease exceed the %d keys or %d MiB of this profile: %s",
          bounds.keysMax(),
          bounds.bytesMax() >> 20,
          bounds.equals(LeaseBounds.LARGE) ? "let some expire" : "use --profile large");
    }
    untaken.addTies(BackupCodec.toMessage(new SideEffects.Tie(id, key, 0, false)));
  }

  /** The leases and the attached keys since the last call. */
  LeaseList take() {
    LeaseList taken = untaken.build();
    untaken = LeaseList.newBuilder();
    return taken;
  }
}
