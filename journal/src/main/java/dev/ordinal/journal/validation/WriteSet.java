package dev.ordinal.journal.validation;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The writes of one transaction so far, overlaid on the current state, with an undo log. */
final class WriteSet {
  private static final int SHORT_LOG_MAX = 1_024;

  private final CurrentState present;
  private final Attachments attachments;
  private final Map<Key, Write> writes = new HashMap<>();

  /** The same entries in key order. Built for the first range. */
  private @Nullable NavigableMap<Key, Write> sorted;

  /** The undo log since the last {@link #keep}, oldest first. */
  private final List<Replaced> replaced = new ArrayList<>();

  /** The pools that a long undo log has. A range may free one pool very often. */
  private final Set<Key> loggedPools = new TreeSet<>();

  private long keyBytes;
  private long poolBytes;

  /** Null: there was no write of the key. */
  private record Replaced(Key key, @Nullable Write before) {}

  WriteSet(CurrentState present, Attachments attachments) {
    this.present = present;
    this.attachments = attachments;
  }

  /** Null if the transaction has not written {@code key}. */
  @Nullable Write written(Key key) {
    return writes.get(key);
  }

  /**
   * The last write of {@code key}. Without one, it is a write that would change nothing, but that
   * lacks the value.
   */
  Write find(Key key) {
    Write written = writes.get(key);
    if (written != null) {
      return written;
    }
    VersionHeader header = present.header(key);
    if (header == null) {
      return new Write(key, null, KeyState.DELETED, null, Claims.NONE);
    }
    KeyState state = header.state();
    return new Write(
        key,
        new Write.Prior(
            header.order(), header.knownAge(), header.lease(), state.allocations().size()),
        state,
        null,
        state instanceof KeyState.Counter
            ? Claims.unchanged(present.leases().claimed(key))
            : Claims.NONE);
  }

  void add(Write write) {
    replace(write.key(), write);
  }

  /** Drops the write of {@code key}, if there is one. */
  void remove(Key key) {
    replace(key, null);
  }

  private void replace(Key key, @Nullable Write next) {
    Write before = set(key, next);
    boolean wasPool = before != null && before.state() instanceof KeyState.Pool;
    if (!wasPool || replaced.size() < SHORT_LOG_MAX || loggedPools.add(key)) {
      replaced.add(new Replaced(key, before));
    }
  }

  void keep() {
    replaced.clear();
    loggedPools.clear();
  }

  void undo() {
    while (!replaced.isEmpty()) {
      Replaced last = replaced.removeLast();
      set(last.key(), last.before());
    }
    loggedPools.clear();
  }

  /** Replaces the write of {@code key} and returns the previous one. Null means "no write". */
  private @Nullable Write set(Key key, @Nullable Write next) {
    Write before = next == null ? writes.remove(key) : writes.put(key, next);
    if (sorted != null) {
      sorted.compute(key, (_, _) -> next);
    }
    if (before != null) {
      count(before, -1);
    }
    if (next != null) {
      count(next, 1);
    }
    return before;
  }

  private void count(Write write, int sign) {
    attachments.count(write, sign);
    keyBytes += (long) sign * write.key().length();
    poolBytes += sign * RecordSize.ofPools(write.key(), write.state());
  }

  int size() {
    return writes.size();
  }

  long keyBytes() {
    return keyBytes;
  }

  /** See {@link RecordSize#ofPools}. */
  long poolBytes() {
    return poolBytes;
  }

  Collection<Write> in(KeyRange range) {
    if (sorted == null) {
      sorted = new TreeMap<>(writes);
    }
    Key end = range.end();
    return (end == null ? sorted.tailMap(range.start()) : sorted.subMap(range.start(), end))
        .values();
  }

  /** One write a key. Some may equal what was there before. */
  List<Write> ascending() {
    return sorted == null ? WriteOrder.ascending(writes.values()) : List.copyOf(sorted.values());
  }
}
