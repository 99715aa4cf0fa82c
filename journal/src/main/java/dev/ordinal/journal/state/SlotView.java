package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.validation.CurrentState;
import dev.ordinal.journal.validation.LeaseView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state during a slot: the stored state, overlaid with the slot's commits so far. */
final class SlotView implements CurrentState {
  private final StateView stored;
  private final LeaseView leases;

  /** What the slot wrote so far. */
  private final Map<Key, Version> written = new HashMap<>();

  /** The same entries in key order. Built for the first range lookup. */
  private @Nullable NavigableMap<Key, Version> sorted;

  SlotView(StateView stored, LeaseView leases) {
    this.stored = stored;
    this.leases = leases;
  }

  @Override
  public LeaseView leases() {
    return leases;
  }

  @Override
  public KeyState state(Key key) {
    Version version = version(key);
    return version == null ? KeyState.DELETED : version.state();
  }

  /** The present version of {@code key}; null: it does not exist. */
  @Nullable Version version(Key key) {
    Version changed = written.get(key);
    if (changed == null) {
      return stored.latest(key);
    }
    return changed.state().exists() ? changed : null;
  }

  @Override
  public List<Key> existing(KeyRange range, int max) {
    NavigableMap<Key, Version> over = within(range);
    NavigableSet<Key> merged = new TreeSet<>(stored.existingIn(range, max + over.size()));
    over.forEach((key, version) -> {
      if (version.state().exists()) {
        merged.add(key);
      } else {
        merged.remove(key);
      }
    });
    return merged.stream().limit(max).toList();
  }

  private NavigableMap<Key, Version> within(KeyRange range) {
    NavigableMap<Key, Version> all = sorted;
    if (all == null) {
      all = new TreeMap<>(written);
      sorted = all;
    }
    return range.end() == null
        ? all.tailMap(range.start(), true)
        : all.subMap(range.start(), true, range.end(), false);
  }

  /** Adds what the transaction at {@code order} did. */
  void committed(long order, List<Effect> effects) {
    for (Effect effect : effects) {
      Version version = effect.version(order);
      written.put(effect.key(), version);
      if (sorted != null) {
        sorted.put(effect.key(), version);
      }
    }
  }
}
