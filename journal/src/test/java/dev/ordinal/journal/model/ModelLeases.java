package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Leases as the contract tells them: every question is answered by looking at all of them. */
public final class ModelLeases {
  /** The bound in bytes from feature level 0.3 on: small enough to be met before the counts. */
  public static final long BYTES_MAX = 1300;

  /** A row stays this long beyond its deadline. */
  static final long ROW_DELAY = 1250;

  private long bytesMax = Long.MAX_VALUE;
  private final int leasesMax;
  private final int keysMax;
  private final int leaseKeysMax;
  private final long leaseKeyBytesMax;
  private final int endsMax;
  private final Map<Long, ModelLease> alive = new TreeMap<>();
  private Map<Claim, Long> claims = Map.of();
  private long made;
  private boolean allowsBulk;
  private boolean usesDeadlines;
  private final Map<Key, Long> deadlines = new TreeMap<>();
  private long clock;
  private long lastClock;

  /** A lease that was renewed since the last tick has no deadline. */
  private static final class ModelLease {
    private final long id;
    private final NavigableSet<Key> keys = new TreeSet<>();
    private long ttl;
    private @Nullable Long deadline;

    private ModelLease(long id, long ttl) {
      this.id = id;
      this.ttl = ttl;
    }
  }

  /** That {@code lease} has claimed of {@code counter}. */
  public record Claim(long lease, Key counter) {}

  /** A key that a transaction writes, and how long that is to stay. */
  record Attachment(Key key, Tenure tenure) {}

  /** What ends with leases, and what they leave to be taken back of counters. */
  record Gone(NavigableSet<Key> keys, NavigableMap<Key, BigInteger> claimed) {}

  public ModelLeases(
      int leasesMax, int keysMax, int leaseKeysMax, long leaseKeyBytesMax, int endsMax) {
    this.leasesMax = leasesMax;
    this.keysMax = keysMax;
    this.leaseKeysMax = leaseKeysMax;
    this.leaseKeyBytesMax = leaseKeyBytesMax;
    this.endsMax = endsMax;
  }

  /** Which keys end with each lease. */
  public Map<Long, List<Key>> keys() {
    Map<Long, List<Key>> keys = new TreeMap<>();
    alive.forEach((id, lease) -> keys.put(id, List.copyOf(lease.keys)));
    return keys;
  }

  /** How much has been claimed, never 0. */
  public Map<Claim, Long> claims() {
    return claims;
  }

  /** The lease of each attached key, and what stands for the deadline of each row. */
  Map<Key, Long> byKey() {
    Map<Key, Long> byKey = new HashMap<>();
    alive.forEach((id, lease) -> lease.keys.forEach(key -> byKey.put(key, id)));
    deadlines.forEach((key, deadline) -> byKey.put(key, -(1L << 52) - deadline));
    return byKey;
  }

  /** What is left of the time to live of {@code key}; null if it has none. */
  @Nullable Long remaining(Key key) {
    long id = byKey().getOrDefault(key, 0L);
    if (id >= 0) {
      return null;
    }
    Long deadline = deadlines.containsKey(key) ? deadlines.get(key) : lease(id).deadline;
    return deadline == null ? lease(id).ttl : Math.max(0, deadline - clock);
  }

  /** From feature level 0.10 on, a time to live needs no lease. */
  void useDeadlines() {
    usesDeadlines = true;
  }

  private long counted() {
    return alive.keySet().stream().filter(id -> id > 0 || !usesDeadlines).count();
  }

  boolean isAlive(long lease) {
    return alive.containsKey(lease);
  }

  Outcome grant(Command.GrantLease command) {
    ModelLease lease = alive.get(command.lease());
    if (lease == null && (counted() == leasesMax || weight(List.of()) + 200 > bytesMax)) {
      return new Outcome.LeasesFull((int) counted());
    }
    if (lease == null) {
      lease = new ModelLease(command.lease(), command.ttlMillis());
      alive.put(lease.id, lease);
    }
    lease.ttl = command.ttlMillis();
    lease.deadline = null;
    return new Outcome.LeaseGranted(lease.id, lease.ttl);
  }

  List<Long> keepAlive(List<Long> ids) {
    ids.stream().filter(alive::containsKey).forEach(id -> lease(id).deadline = null);
    return ids.stream().filter(id -> !alive.containsKey(id)).toList();
  }

  private ModelLease lease(long id) {
    return Objects.requireNonNull(alive.get(id));
  }

  void settle(long now) {
    lastClock = clock;
    clock = now;
    for (ModelLease lease : alive.values()) {
      if (lease.deadline == null) {
        lease.deadline = clock + lease.ttl;
      }
    }
  }

  /** Ends what is due. */
  Gone expire() {
    List<Long> ended = new ArrayList<>();
    long size = 0;
    long bytes = 0;
    List<ModelLease> due =
        alive.values().stream()
            .filter(lease -> lease.deadline != null && lease.deadline <= clock)
            .sorted(
                Comparator.<ModelLease>comparingLong(
                        lease -> Objects.requireNonNull(lease.deadline))
                    .thenComparingLong(lease -> lease.id))
            .limit(endsMax)
            .toList();
    for (ModelLease lease : due) {
      size += attachedTo(lease.id).size();
      bytes += bytes(attachedTo(lease.id));
      boolean tooMuch = size > leaseKeysMax || bytes > leaseKeyBytesMax;
      if (tooMuch && !ended.isEmpty()) {
        break;
      }
      ended.add(lease.id);
    }
    return end(ended);
  }

  /** Ends the rows that are due. Behind a backlog, newly due ones get half of the limits first. */
  Gone expireRows() {
    NavigableSet<Key> keys = new TreeSet<>();
    List<Key> backlog = dueRows(Long.MIN_VALUE, lastClock);
    List<Key> recent = dueRows(lastClock, clock);
    if (!backlog.isEmpty()) {
      take(recent, 2, keys);
    }
    take(dueRows(Long.MIN_VALUE, clock), 1, keys);
    deadlines.keySet().removeAll(keys);
    return new Gone(keys, new TreeMap<>());
  }

  private List<Key> dueRows(long after, long through) {
    return deadlines.entrySet().stream()
        .filter(row -> row.getValue() + ROW_DELAY > after && row.getValue() + ROW_DELAY <= through)
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private void take(List<Key> due, int parts, NavigableSet<Key> taken) {
    for (Key key : due) {
      boolean fits =
          taken.size() < leaseKeysMax / parts
              && bytes(taken) + key.length() <= leaseKeyBytesMax / parts;
      if (!fits && !taken.isEmpty() && !taken.contains(key)) {
        return;
      }
      taken.add(key);
    }
  }

  Gone end(List<Long> ids) {
    NavigableSet<Key> keys = new TreeSet<>();
    NavigableMap<Key, BigInteger> claimed = new TreeMap<>();
    Map<Claim, Long> left = new HashMap<>();
    ids.forEach(id -> keys.addAll(lease(id).keys));
    claims.forEach((claim, amount) -> {
      if (ids.contains(claim.lease())) {
        claimed.merge(claim.counter(), BigInteger.valueOf(amount), BigInteger::add);
      } else {
        left.put(claim, amount);
      }
    });
    ids.forEach(alive::remove);
    claims = left;
    return new Gone(keys, claimed);
  }

  /** The keys that end with it, and the counters of which it has claimed. */
  private NavigableSet<Key> attachedTo(long id) {
    NavigableSet<Key> keys = new TreeSet<>(lease(id).keys);
    claims.keySet().stream()
        .filter(claim -> claim.lease() == id)
        .forEach(claim -> keys.add(claim.counter()));
    return keys;
  }

  /** Whether a transaction that already does {@code others} can attach {@code key} so. */
  @Nullable Refusal check(Key key, Tenure tenure, List<Attachment> others) {
    long fresh = 1;
    long own = 1;
    NavigableSet<Key> toSame = new TreeSet<>();
    for (Attachment other : others) {
      fresh += isNew(other) ? 1 : 0;
      own += other.tenure() instanceof Tenure.Limited ? 1 : 0;
      if (other.tenure().equals(tenure)) {
        toSame.add(other.key());
      }
    }
    long weight = weight(others) + weight(new Attachment(key, tenure));
    boolean roomForKeys = attached() + fresh <= keysMax && weight <= bytesMax;
    return switch (tenure) {
      case Tenure.Forever() -> null;
      case Tenure.Limited _ when usesDeadlines -> null;
      case Tenure.Limited limited ->
          roomForKeys && alive.size() + own <= leasesMax ? null : new Refusal.LeaseFull(0);
      case Tenure.Leased(long id) -> {
        if (!alive.containsKey(id)) {
          yield new Refusal.LeaseEnded(id);
        }
        if (attachedTo(id).contains(key)) {
          yield null;
        }
        toSame.addAll(attachedTo(id));
        toSame.add(key);
        if (!allowsBulk && (toSame.size() > leaseKeysMax || bytes(toSame) > leaseKeyBytesMax)) {
          yield new Refusal.LeaseFull(id);
        }
        yield roomForKeys ? null : new Refusal.LeaseFull(0);
      }
    };
  }

  private boolean isNew(Attachment attachment) {
    return switch (attachment.tenure()) {
      case Tenure.Forever() -> false;
      case Tenure.Limited limited -> !usesDeadlines;
      case Tenure.Leased(long id) -> !attachedTo(id).contains(attachment.key());
    };
  }

  /** From feature level 0.4 on, one lease may have more keys than the model ever has. */
  void allowBulk() {
    allowsBulk = true;
  }

  void boundBytes() {
    bytesMax = BYTES_MAX;
  }

  /** The bytes that all leases count with, after a transaction has attached {@code more}. */
  private long weight(List<Attachment> more) {
    long weight = more.stream().filter(this::isNew).mapToLong(ModelLeases::weight).sum();
    for (long id : alive.keySet()) {
      weight += 200 + 112L * attachedTo(id).size() + bytes(attachedTo(id));
    }
    return weight;
  }

  private static long weight(Attachment attachment) {
    long lease = attachment.tenure() instanceof Tenure.Limited ? 200 : 0;
    return lease + 112 + attachment.key().length();
  }

  private long attached() {
    return alive.keySet().stream().mapToLong(id -> attachedTo(id).size()).sum();
  }

  private static long bytes(NavigableSet<Key> keys) {
    return keys.stream().mapToLong(Key::length).sum();
  }

  /** What a transaction did to keys, ascending, and what is claimed since. */
  void wrote(Map<Key, Tenure> written, Map<Claim, Long> claimed, ModelClock time) {
    claims = Map.copyOf(claimed);
    Map<Long, Long> own = new TreeMap<>();
    written.forEach((key, tenure) -> {
      deadlines.remove(key);
      if (usesDeadlines && tenure instanceof Tenure.Limited(long ttl)) {
        deadlines.put(key, clock + ttl);
        time.capNextTick();
      }
      ModelLease next =
          switch (tenure) {
            case Tenure.Forever() -> null;
            case Tenure.Leased(long id) -> lease(id);
            case Tenure.Limited(long ttl) ->
                usesDeadlines ? null : lease(own.computeIfAbsent(ttl, this::make));
          };
      for (ModelLease lease : new ArrayList<>(alive.values())) {
        boolean left = lease != next && lease.keys.remove(key);
        if (left && lease.id < 0 && lease.keys.isEmpty()) {
          alive.remove(lease.id);
        }
      }
      if (next != null) {
        next.keys.add(key);
      }
    });
  }

  private long make(long ttl) {
    made++;
    alive.put(-made, new ModelLease(-made, ttl));
    return -made;
  }
}
