package dev.ordinal.journal.state;

import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.validation.CurrentState;
import dev.ordinal.journal.validation.LeaseCleanup;
import java.util.NavigableSet;
import java.util.TreeSet;

/** A live lease. Owned by {@link Leases}. */
final class Lease {
  private static final int UNCOUNTED = -1;

  private final long id;

  /** Its attached keys, and the counters on which it has a claim. */
  private final NavigableSet<Key> keys = new TreeSet<>();

  private long keyBytes;
  private long ttlMillis;
  private long deadlineMillis;
  private long owner;

  /** Those of its rows. They are counted when they are first needed. */
  private int allocations = UNCOUNTED;

  Lease(LeaseHeader header) {
    this.id = header.id();
    this.ttlMillis = header.ttlMillis();
    this.deadlineMillis = header.deadlineMillis();
    this.owner = header.owner();
  }

  LeaseHeader header() {
    return new LeaseHeader(id, ttlMillis, deadlineMillis, isOwn() ? owner : Ownership.NOBODY);
  }

  /** The owner ID that it is accounted to. */
  long owner() {
    return owner;
  }

  void setOwner(long next) {
    owner = next;
  }

  long id() {
    return id;
  }

  long deadlineMillis() {
    return deadlineMillis;
  }

  void setTtl(long millis) {
    ttlMillis = millis;
  }

  void unsettle() {
    deadlineMillis = Deadlines.UNSETTLED;
  }

  void settle(long clockMillis) {
    deadlineMillis = Math.addExact(clockMillis, ttlMillis);
  }

  void attach(Key key) {
    keys.add(key);
    keyBytes += key.length();
  }

  void detach(Key key) {
    keys.remove(key);
    keyBytes -= key.length();
  }

  /** The number of allocations that its rows have in {@code present}. */
  int allocations(CurrentState present) {
    if (allocations == UNCOUNTED) {
      allocations = 0;
      for (Key key : keys) {
        VersionHeader header = present.header(key);
        allocations += header == null ? 0 : header.state().allocations().size();
      }
    }
    return allocations;
  }

  /** The most bytes of pools that its end would write. */
  long poolBytes(CurrentState present) {
    if (allocations(present) == 0) {
      return 0;
    }
    return keys.stream().mapToLong(key -> LeaseCleanup.poolBytesOf(key, present)).sum();
  }

  void addAllocations(int more) {
    if (allocations != UNCOUNTED) {
      allocations += more;
    }
  }

  /** Ascending. */
  NavigableSet<Key> keys() {
    return keys;
  }

  long keyBytes() {
    return keyBytes;
  }

  /** Whether the store created it implicitly, for a key with a time to live. */
  boolean isOwn() {
    return id < 0;
  }
}
