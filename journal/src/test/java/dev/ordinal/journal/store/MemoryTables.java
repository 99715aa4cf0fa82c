package dev.ordinal.journal.store;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseChange;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.SessionChange;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.transaction.Key;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The tables of {@link MemoryStateStore}, which reads them, and how they change. */
final class MemoryTables {
  final NavigableMap<Key, NavigableMap<Long, Version>> versions = new TreeMap<>();
  final NavigableMap<Long, JournalRecord> records = new TreeMap<>();
  final NavigableMap<Long, SessionHeader> headers = new TreeMap<>();
  final NavigableMap<Long, NavigableMap<Long, Outcome>> outcomes = new TreeMap<>();
  final NavigableMap<Long, LeaseHeader> leases = new TreeMap<>();

  /** By lease; 0 for a key that ends with it, of a counter what it has claimed. */
  final NavigableMap<Long, NavigableMap<Key, Long>> attached = new TreeMap<>();

  Head head;
  long collectedThrough;
  long removed;

  MemoryTables(Head initial) {
    this.collectedThrough = initial.order().order();
    this.head = initial;
  }

  /** The same, which then goes its own way. */
  MemoryTables copy() {
    MemoryTables copy = new MemoryTables(head);
    copyNested(versions, copy.versions);
    copy.records.putAll(records);
    copy.headers.putAll(headers);
    copyNested(outcomes, copy.outcomes);
    copy.leases.putAll(leases);
    copyNested(attached, copy.attached);
    copy.collectedThrough = collectedThrough;
    copy.removed = removed;
    return copy;
  }

  private static <K, L, V> void copyNested(
      Map<K, NavigableMap<L, V>> from, Map<K, NavigableMap<L, V>> to) {
    from.forEach((key, inner) -> to.put(key, new TreeMap<>(inner)));
  }

  void apply(Changes changes) {
    GapCheck.require(head, changes);
    for (JournalRecord record : changes.records()) {
      records.put(record.order(), record);
      for (Effect effect : record.effects()) {
        versions
            .computeIfAbsent(effect.key(), key -> new TreeMap<>())
            .put(record.order(), effect.version(record.order()));
      }
    }
    changes.sessions().forEach(this::apply);
    changes.leases().forEach(this::apply);
    head = changes.head();
  }

  private void apply(LeaseChange change) {
    switch (change) {
      case LeaseChange.Saved(LeaseHeader header) -> leases.put(header.id(), header);
      case LeaseChange.Attached(long lease, Key key) -> attach(lease, key, 0);
      case LeaseChange.Claimed(long lease, Key counter, long amount) ->
          attach(lease, counter, amount);
      case LeaseChange.Detached(long lease, Key key) -> {
        NavigableMap<Key, Long> keys = attached.get(lease);
        if (keys != null && keys.remove(key) != null && keys.isEmpty()) {
          attached.remove(lease);
        }
      }
      case LeaseChange.Removed(long lease) -> leases.remove(lease);
    }
  }

  private void attach(long lease, Key key, long amount) {
    attached.computeIfAbsent(lease, id -> new TreeMap<>()).put(key, amount);
  }

  private void apply(SessionChange change) {
    switch (change) {
      case SessionChange.Saved(SessionHeader header) -> headers.put(header.id(), header);
      case SessionChange.Recorded(long session, long sequence, Outcome outcome) ->
          outcomes.computeIfAbsent(session, id -> new TreeMap<>()).put(sequence, outcome);
      case SessionChange.Forgotten(long session, long sequence) -> {
        NavigableMap<Long, Outcome> recorded = outcomes.get(session);
        if (recorded != null) {
          recorded.remove(sequence);
        }
      }
      case SessionChange.Removed(long session) -> {
        headers.remove(session);
        outcomes.remove(session);
      }
    }
  }

  boolean collect(long through) {
    long highest = Math.min(head.retention().floor(), head.horizon().order());
    if (through > highest) {
      throw new IllegalStateException(
          "order ID %d is not to be collected, %d is the last one".formatted(through, highest));
    }
    if (through <= collectedThrough) {
      return false;
    }
    NavigableMap<Long, JournalRecord> collected = records.headMap(through, true);
    for (JournalRecord each : collected.values()) {
      each.effects().forEach(effect -> remove(effect, each.order()));
    }
    collected.clear();
    collectedThrough = through;
    return true;
  }

  /** What {@code effect} replaced, and itself if it deleted. */
  private void remove(Effect effect, long order) {
    if (effect.priorOrder() != 0) {
      remove(effect.key(), effect.priorOrder());
    }
    if (!effect.state().exists()) {
      remove(effect.key(), order);
    }
  }

  private void remove(Key key, long order) {
    NavigableMap<Long, Version> history = versions.get(key);
    if (history == null || history.remove(order) == null) {
      throw new IllegalStateException("removed twice: %s at %d".formatted(key, order));
    }
    if (history.isEmpty()) {
      versions.remove(key);
    }
    removed++;
  }
}
