package dev.ordinal.journal.store;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseChange;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.SessionChange;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Slots such as a state machine could make, over keys that are hard on encodings. */
final class RandomSlots {
  static final long CLUSTER = 0xC1;
  static final long HISTORY = 0x41;
  static final StateOwner OWNER = new StateOwner(CLUSTER, HISTORY);
  static final Head INITIAL = Head.initial(HISTORY, Horizon.Limits.SMALL);

  private static final byte[] BYTES = {0, 1, (byte) 0xFF, (byte) 0xFE, 'a', 'b'};

  private final Random random;
  private final Map<Key, Long> lastOrders = new HashMap<>();
  private final NavigableMap<Long, NavigableSet<Long>> sessions = new TreeMap<>();
  private final NavigableMap<Long, NavigableSet<Key>> leases = new TreeMap<>();
  private Head head = INITIAL;
  private boolean countsWrites;
  private boolean dropsThePast;
  private StoreSettings settings = INITIAL.settings();

  RandomSlots(long seed) {
    random = new Random(seed);
  }

  /** From now on some versions know their age. */
  void countWrites() {
    countsWrites = true;
  }

  /** From now on the store is at feature level 0.3, and some versions have a lease. */
  void raiseLevel() {
    settings = new StoreSettings(FeatureLevel.V0_3, 0, LastBackup.NONE, random.nextInt(99));
  }

  /** From now on the store is at the newest feature level, and has pools and allocations. */
  void allowPools() {
    settings = new StoreSettings(FeatureLevel.NEWEST, 0, LastBackup.NONE, random.nextInt(99));
  }

  /** The next slot releases all holds, and raises the floor to the horizon. */
  void dropThePast() {
    dropsThePast = true;
  }

  Changes next() {
    return next(random.nextInt(4));
  }

  Changes next(int recordCount) {
    long slot = head.slot().slot() + 1;
    List<JournalRecord> records = new ArrayList<>();
    long order = head.order().order();
    for (int i = recordCount; i > 0; i--) {
      order++;
      records.add(record(slot, order));
    }
    List<SessionChange> changed = sessionChanges(slot);
    head =
        new Head(
            HISTORY,
            new Head.SlotTip(slot, digest(), digest()),
            new Head.OrderTip(order, random.nextInt(5), digest(), order * 77),
            new Horizon(Math.max(0, order - 10), Horizon.Limits.SMALL),
            new Clock(slot * 10, random.nextLong(slot), random.nextInt(99)),
            slot * 3,
            head.sessionsOpened() + random.nextInt(2),
            retention(order),
            settings,
            head.times());
    return new Changes(head, records, changed, leaseChanges(), Map.of());
  }

  private Retention retention(long order) {
    Retention retention = head.retention();
    if (dropsThePast) {
      dropsThePast = false;
      return new Retention(Math.max(retention.floor(), order - 10), retention.policy(), List.of());
    }
    return switch (random.nextInt(20)) {
      case 0 -> retention.movedTo(random.nextLong(order + 1), order);
      case 1 -> retention.holding(new Hold("größe-" + random.nextInt(3), order, random.nextLong()));
      case 2, 3 -> retention.released("größe-" + random.nextInt(3));
      case 4 ->
          retention.under(
              new RetentionPolicy(random.nextInt(9), random.nextInt(9), random.nextInt(9)));
      default -> retention;
    };
  }

  private JournalRecord record(long slot, long order) {
    NavigableMap<Key, Effect> effects = new TreeMap<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      Key key = key();
      long prior = lastOrders.getOrDefault(key, 0L);
      if (!effects.containsKey(key)) {
        KeyState state = state();
        effects.put(key, new Effect(key, state, prior, age(), lease(state)));
      }
    }
    effects.forEach((key, effect) -> lastOrders.put(key, effect.state().exists() ? order : 0L));
    return new JournalRecord(
        order,
        new RecordOrigin(slot, random.nextInt(3), random.nextInt(100), random.nextInt(9)),
        random.nextBoolean() ? List.of() : List.of(new Label("why", "seed")),
        List.copyOf(effects.values()),
        digest(),
        random.nextInt(999));
  }

  private List<SessionChange> sessionChanges(long slot) {
    List<SessionChange> changes = new ArrayList<>();
    long session = 1L + random.nextInt(4);
    NavigableSet<Long> recorded = sessions.computeIfAbsent(session, id -> new TreeSet<>());
    long sequence = 2 * slot;
    recorded.add(sequence);
    changes.add(new SessionChange.Recorded(session, sequence, outcome()));
    if (random.nextInt(3) == 0) {
      changes.add(new SessionChange.Forgotten(session, recorded.removeFirst()));
    }
    if (random.nextInt(12) == 0) {
      recorded.forEach(kept -> changes.add(new SessionChange.Forgotten(session, kept)));
      sessions.remove(session);
      changes.add(new SessionChange.Removed(session));
    } else {
      String name = random.nextBoolean() ? "" : "größe";
      changes.add(
          new SessionChange.Saved(
              new SessionHeader(
                  session, random.nextLong(), name, 30_000, sequence - 1, slot, slot % 7)));
    }
    return changes;
  }

  private List<LeaseChange> leaseChanges() {
    List<LeaseChange> changes = new ArrayList<>();
    long lease = random.nextInt(3) == 0 ? -1L - random.nextInt(3) : 1L + random.nextInt(3);
    NavigableSet<Key> attached = leases.computeIfAbsent(lease, id -> new TreeSet<>());
    Key key = key();
    if (random.nextInt(5) == 0) {
      attached.forEach(gone -> changes.add(new LeaseChange.Detached(lease, gone)));
      changes.add(new LeaseChange.Removed(lease));
      leases.remove(lease);
    } else if (attached.add(key)) {
      changes.add(
          random.nextBoolean()
              ? new LeaseChange.Attached(lease, key)
              : new LeaseChange.Claimed(lease, key, 1 + random.nextLong(Long.MAX_VALUE)));
      changes.add(new LeaseChange.Saved(new LeaseHeader(lease, 1000, random.nextInt(2))));
    } else {
      attached.remove(key);
      changes.add(new LeaseChange.Detached(lease, key));
    }
    return changes;
  }

  private Outcome outcome() {
    List<Placement> placements =
        hasPools() ? List.of(new Placement(key(), List.of(key(), key()))) : List.of();
    return random.nextBoolean()
        ? new Outcome.Committed(
            1L + random.nextInt(9),
            List.of(new GroupOutcome.Accepted(random.nextInt(3), placements)))
        : new Outcome.TooOld(3, 9);
  }

  private KeyState state() {
    return switch (random.nextInt(hasPools() ? 6 : 4)) {
      case 0 -> KeyState.DELETED;
      case 1 -> new KeyState.Counter(random.nextInt(10), new Bounds(-5, Long.MAX_VALUE));
      case 4 -> pool();
      default -> {
        byte[] bytes = new byte[random.nextInt(20) == 0 ? 20_000 : random.nextInt(130)];
        random.nextBytes(bytes);
        yield new KeyState.Stored(Value.wrap(bytes), allocations());
      }
    };
  }

  private boolean hasPools() {
    return settings.level().isAtLeast(FeatureLevel.V0_7);
  }

  private KeyState pool() {
    Amounts all = amounts();
    return new KeyState.Pool(
        ResourcePool.of(
            all,
            all,
            random.nextInt(999),
            new PoolStatus(random.nextBoolean(), false, Amounts.NONE)));
  }

  /** Some make their row too long for the {@link VersionIndex}. */
  private List<Allocation> allocations() {
    List<Allocation> allocations = new ArrayList<>();
    for (int i = hasPools() ? random.nextInt(5) : 0; i > 0; i--) {
      Key pool = random.nextBoolean() ? key() : Key.of("p".repeat(480));
      allocations.add(new Allocation(pool, amounts()));
    }
    return allocations;
  }

  private Amounts amounts() {
    return Amounts.of(
        IntStream.range(0, random.nextInt(17))
            .mapToObj(name -> name + "=" + random.nextLong(Long.MAX_VALUE))
            .collect(Collectors.joining(" ")));
  }

  private long lease(KeyState state) {
    boolean mayHave =
        settings.level().isAtLeast(FeatureLevel.V0_3) && state instanceof KeyState.Stored;
    return mayHave && random.nextBoolean() ? random.nextLong() : Version.NO_LEASE;
  }

  private KeyAge age() {
    return !countsWrites || random.nextBoolean()
        ? KeyAge.UNKNOWN
        : new KeyAge(1 + random.nextInt(9), 1 + random.nextInt(300));
  }

  /** Never empty; often a prefix of another. */
  Key key() {
    byte[] bytes = new byte[1 + random.nextInt(3)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = BYTES[random.nextInt(BYTES.length)];
    }
    return Key.wrap(bytes);
  }

  KeyRange range() {
    Key start = random.nextInt(4) == 0 ? Key.EMPTY : key();
    if (random.nextInt(3) == 0) {
      return new KeyRange(start, null);
    }
    Key end = key();
    return end.compareTo(start) < 0 ? new KeyRange(end, start) : new KeyRange(start, end);
  }

  long retainedOrder() {
    return random.nextLong(head.retention().floor(), head.order().order() + 1);
  }

  PageLimit limit() {
    return new PageLimit(1 + random.nextInt(20), 1 + random.nextInt(500));
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  private Digest digest() {
    byte[] bytes = new byte[Digest.BYTES];
    random.nextBytes(bytes);
    return Digest.wrap(bytes);
  }
}
