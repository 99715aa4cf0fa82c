package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The uncommitted writes of one transaction, overlaid on the current state. The writes of an
 * alternative are rolled back if it is refused. If it is taken, later groups see them.
 */
final class Draft {
  private final CurrentState present;
  private final RangeLimits limits;
  private final Map<Key, Write> writes = new HashMap<>();

  /** The same entries in key order. Built when that order is first needed. */
  private @Nullable NavigableMap<Key, Write> sorted;

  private final Attachments attachments;

  /** The undo log since the last {@link #keep}, oldest first. */
  private final List<Replaced> replaced = new ArrayList<>();

  private long rangeBytes;

  /** Of the keys of {@link #writes}. */
  private long keyBytes;

  /** Null: the draft had no write of the key. */
  private record Replaced(Key key, @Nullable Write before) {}

  Draft(CurrentState present, RangeLimits limits) {
    this.present = present;
    this.limits = limits;
    this.attachments = new Attachments(present.leases());
  }

  /** One write a key, ascending. Some may equal what was there before. */
  NavigableMap<Key, Write> writes() {
    if (sorted == null) {
      sorted = new TreeMap<>(writes);
    }
    return sorted;
  }

  /**
   * What its range deletions have read, even if they were undone: the ranges, their keys before the
   * transaction, and the draft's writes in them.
   */
  long rangeBytes() {
    return rangeBytes;
  }

  void keep() {
    replaced.clear();
  }

  void undo() {
    for (Replaced write : replaced.reversed()) {
      set(write.key(), write.before());
    }
    replaced.clear();
  }

  /** Null if {@code guard} holds. */
  @Nullable Refusal check(Guard guard) {
    return switch (guard) {
      case Guard.Exists(Key key) -> exists(key) ? null : new Refusal.GuardFailed(key);
      case Guard.Absent(Key key) -> exists(key) ? new Refusal.GuardFailed(key) : null;
      case Guard.ValueEquals(Key key, Value value) ->
          holds(key, value) ? null : new Refusal.GuardFailed(key);
      case Guard.CounterAtLeast(Key key, long bound) ->
          onCounter(key, counter -> CounterMath.below(key, counter.value(), bound));
      case Guard.CounterAtMost(Key key, long bound) ->
          onCounter(key, counter -> CounterMath.above(key, counter.value(), bound));
      case Guard.LeaseAlive(long lease) ->
          present.leases().isAlive(lease) ? null : new Refusal.LeaseEnded(lease);
    };
  }

  /** Null if {@code operation} was done. */
  @Nullable Refusal perform(Operation operation) {
    return switch (operation) {
      case Operation.Put(Key key, Value value, var blind, Tenure tenure) -> put(key, value, tenure);
      case Operation.Delete(Key key, var blind) -> write(key, Write.DELETED);
      case Operation.DeleteRange(KeyRange range, var blind) -> deleteRange(range);
      case Operation.Add(Key key, long delta) ->
          onCounter(key, counter -> add(key, counter, delta));
      case Operation.Claim claim -> onCounter(claim.key(), counter -> claim(claim, counter));
      case Operation.CreateCounter(Key key, long initial, Bounds bounds, var blind) ->
          exists(key)
              ? new Refusal.CounterExists(key)
              : writeCounter(key, initial, bounds, Claims.NONE);
      case Operation.SetBounds(Key key, Bounds bounds, var blind) ->
          onCounter(key, counter -> writeCounter(key, counter.value(), bounds, claims(key)));
    };
  }

  private @Nullable Refusal onCounter(
      Key key, Function<KeyState.Counter, @Nullable Refusal> action) {
    KeyState.Counter counter = counter(key);
    return counter == null ? new Refusal.NotACounter(key) : action.apply(counter);
  }

  private @Nullable Refusal put(Key key, Value value, Tenure tenure) {
    Write put = new Write(new KeyState.Stored(value), tenure, Claims.NONE);
    if (counter(key) != null) {
      return new Refusal.IsACounter(key);
    }
    if (tenure instanceof Tenure.Forever) {
      return write(key, put);
    }
    Write before = writes.get(key);
    set(key, null);
    Refusal refusal = attachments.check(key, tenure);
    set(key, before);
    return refusal != null ? refusal : write(key, put);
  }

  /** Replaces the value of {@code key}, which has one. */
  @Nullable Refusal putKeepingLease(Key key, Value value) {
    Write earlier = writes.get(key);
    Tenure tenure = earlier == null ? null : earlier.tenure();
    return write(key, new Write(new KeyState.Stored(value), tenure, Claims.NONE));
  }

  private @Nullable Refusal add(Key key, KeyState.Counter counter, long delta) {
    Claims claims = claims(key);
    return move(key, counter, delta, claims.total(), claims);
  }

  /** The lease's own earlier claim does not limit this one, because both are released together. */
  private @Nullable Refusal claim(Operation.Claim claim, KeyState.Counter counter) {
    Key key = claim.key();
    long lease = claim.lease();
    Claims claims = claims(key);
    long stored = claims.reset() ? 0 : present.leases().claimOf(lease, key);
    long before = claims.changed().getOrDefault(lease, stored);
    Refusal refusal = before == 0 ? attachments.check(key, new Tenure.Leased(lease)) : null;
    if (refusal != null) {
      return refusal;
    }
    if (!CounterMath.canAdd(before, claim.delta())) {
      return new Refusal.LeaseFull(lease);
    }
    Claimed others = claims.total().with(before, 0);
    Claims after = claims.with(lease, before, before + claim.delta());
    return move(key, counter, claim.delta(), others, after);
  }

  private Claims claims(Key key) {
    Write written = writes.get(key);
    return written != null ? written.claims() : Claims.unchanged(present.leases().claimed(key));
  }

  /**
   * Adds {@code delta}, if the claims of {@code others} can still be released within the bounds.
   */
  private @Nullable Refusal move(
      Key key, KeyState.Counter counter, long delta, Claimed others, Claims after) {
    Bounds room = others.within(counter.bounds());
    Refusal refusal = CounterMath.breaks(key, counter.value(), delta, room);
    return refusal != null
        ? refusal
        : writeCounter(key, counter.value() + delta, counter.bounds(), after);
  }

  private @Nullable Refusal writeCounter(Key key, long value, Bounds bounds, Claims claims) {
    return claims.total().fits(value, bounds)
        ? write(key, new Write(new KeyState.Counter(value, bounds), Tenure.FOREVER, claims))
        : new Refusal.OutOfBounds(key, value);
  }

  /** Deletions that overlap read the same keys again, so the keys that they write bound nothing. */
  private @Nullable Refusal deleteRange(KeyRange range) {
    if (rangeBytes > limits.readBytesMax()) {
      return new Refusal.RangeTooLarge(range);
    }
    List<Key> doomed = new ArrayList<>();
    for (var write : inRange(range).entrySet()) {
      rangeBytes += Horizon.Limits.bytesOf(write.getKey().length());
      if (write.getValue().state().exists()) {
        doomed.add(write.getKey());
      }
    }
    rangeBytes += Evaluation.RANGE_BYTES;
    if (!addUnwritten(range, doomed)) {
      return new Refusal.RangeTooLarge(range);
    }
    doomed.forEach(key -> write(key, Write.DELETED));
    return null;
  }

  /** Adds the existing keys of {@code range} that have no write. Returns false beyond a limit. */
  private boolean addUnwritten(KeyRange range, List<Key> doomed) {
    int keys = writes.size();
    long bytes = keyBytes;
    int pageKeys = Math.min(RangeLimits.PAGE_KEYS, limits.keysMax() + 1);
    KeyRange rest = range;
    while (true) {
      List<Key> page = present.existing(rest, pageKeys);
      for (Key key : page) {
        rangeBytes += Horizon.Limits.bytesOf(key.length());
        if (!writes.containsKey(key)) {
          doomed.add(key);
          keys++;
          bytes += key.length();
        }
      }
      boolean fits = limits.admit(keys, bytes) && rangeBytes <= limits.readBytesMax();
      if (!fits || page.size() < pageKeys) {
        return fits;
      }
      rest = new KeyRange(page.getLast().successor(), range.end());
    }
  }

  private NavigableMap<Key, Write> inRange(KeyRange range) {
    return range.end() == null
        ? writes().tailMap(range.start(), true)
        : writes().subMap(range.start(), true, range.end(), false);
  }

  /** Whether {@code key} exists after the writes so far. */
  boolean exists(Key key) {
    Write written = writes.get(key);
    return written != null ? written.state().exists() : present.header(key) != null;
  }

  /** Null if {@code key} is missing or holds a value, after the writes so far. */
  KeyState.@Nullable Counter counter(Key key) {
    Write written = writes.get(key);
    if (written != null) {
      return written.state() instanceof KeyState.Counter counter ? counter : null;
    }
    VersionHeader header = present.header(key);
    return header == null ? null : header.counter();
  }

  /** Null if {@code key} is missing or a counter, after the writes so far. It may read the disk. */
  @Nullable Value value(Key key) {
    Write written = writes.get(key);
    if (written == null) {
      return present.value(key);
    }
    return written.state() instanceof KeyState.Stored(Value value) ? value : null;
  }

  /** A stored value is read only if it has the right length, so a short guard reads little. */
  private boolean holds(Key key, Value wanted) {
    VersionHeader header = writes.containsKey(key) ? null : present.header(key);
    return (header == null || header.valueBytes() == wanted.length())
        && Objects.equals(value(key), wanted);
  }

  private @Nullable Refusal write(Key key, Write write) {
    replaced.add(new Replaced(key, set(key, write)));
    return null;
  }

  /** Replaces the write of {@code key} and returns the previous one. Null means "no write". */
  private @Nullable Write set(Key key, @Nullable Write next) {
    Write before = next == null ? writes.remove(key) : writes.put(key, next);
    if (sorted != null) {
      sorted.compute(key, (_, _) -> next);
    }
    if (before != null) {
      attachments.leave(key, before);
      keyBytes -= key.length();
    }
    if (next != null) {
      attachments.enter(key, next);
      keyBytes += key.length();
    }
    return before;
  }
}
