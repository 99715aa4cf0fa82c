package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.CurrentState;
import dev.ordinal.journal.validation.LeaseView;
import dev.ordinal.journal.validation.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state during a slot: the stored state, overlaid with the slot's commits so far. */
final class SlotView implements CurrentState {

  private final StateView stored;
  private final LeaseView leases;
  private final RangeCache ranges;

  /** What the slot wrote so far, except {@link #last}. Read it by {@link #written()}. */
  private final Map<Key, Version> written = new HashMap<>();

  /** The effects of the last commit, until a lookup follows. Often the slot ends first. */
  private List<Effect> last = List.of();

  private long lastOrder;

  /** The entries of {@link #written} in key order. Built for the first range lookup. */
  private @Nullable NavigableMap<Key, Version> sorted;

  SlotView(StateView stored, LeaseView leases, RangeCache ranges) {
    this.ranges = ranges;
    this.stored = stored;
    this.leases = leases;
  }

  @Override
  public LeaseView leases() {
    return leases;
  }

  @Override
  public @Nullable VersionHeader header(Key key) {
    Version changed = written().get(key);
    if (changed == null) {
      return stored.header(key);
    }
    return changed.state().exists() ? VersionHeader.of(changed) : null;
  }

  @Override
  public @Nullable Value value(Key key) {
    Version changed = written().get(key);
    Version version = changed != null ? changed : stored.latest(key);
    return version == null ? null : version.state().asValue();
  }

  @Override
  public List<Key> existing(KeyRange range, int max) {
    return ranges.existing(range, max, this::read);
  }

  private RangeCache.Page read(KeyRange range, int max) {
    List<Key> saved = stored.existingIn(range, max);
    KeyRange read =
        saved.size() < max ? range : new KeyRange(range.start(), saved.getLast().successor());
    List<Key> keys = new ArrayList<>(saved);
    keys.removeIf(written()::containsKey);
    within(read)
        .forEach((key, version) -> {
          if (version.state().exists()) {
            keys.add(key);
          }
        });
    return new RangeCache.Page(read, keys);
  }

  private NavigableMap<Key, Version> within(KeyRange range) {
    addLast();
    NavigableMap<Key, Version> all = sorted;
    if (all == null) {
      all = new TreeMap<>(written);
      sorted = all;
    }
    return range.end() == null
        ? all.tailMap(range.start(), true)
        : all.subMap(range.start(), true, range.end(), false);
  }

  /**
   * What {@code writes} change at {@code order}: deleting what does not exist changes nothing. The
   * leases must already have their new keys.
   */
  List<Effect> effects(List<Write> writes, long order, FeatureLevel level) {
    boolean keepsAge = level.isAtLeast(FeatureLevel.V0_2);
    boolean keepsLease = level.isAtLeast(FeatureLevel.V0_3);
    List<Effect> effects = new ArrayList<>(writes.size());
    for (Write write : writes) {
      Key key = write.key();
      KeyState state = write.state();
      Write.Prior prior = write.prior();
      if (write.changesKey()) {
        long priorOrder = prior == null ? 0 : prior.order();
        KeyAge next = prior == null ? KeyAge.first(order) : prior.age().next();
        KeyAge age = keepsAge && state.exists() ? next : KeyAge.UNKNOWN;
        boolean mayBeLeased = !(write.tenure() instanceof Tenure.Forever);
        long lease = keepsLease && mayBeLeased ? leases.leaseOf(key) : Version.NO_LEASE;
        effects.add(new Effect(key, state, priorOrder, age, lease));
      }
    }
    return effects;
  }

  /** Adds what the transaction at {@code order} did. */
  void committed(long order, List<Effect> effects) {
    addLast();
    last = effects;
    lastOrder = order;
    effects.forEach(ranges::apply);
  }

  private Map<Key, Version> written() {
    if (!last.isEmpty()) {
      addLast();
    }
    return written;
  }

  private void addLast() {
    for (Effect effect : last) {
      Version version = effect.version(lastOrder);
      written.put(effect.key(), version);
      if (sorted != null) {
        sorted.put(effect.key(), version);
      }
    }
    last = List.of();
  }
}
