package dev.ordinal.journal.read;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds how keys depended on leases at a retained order ID. The state has only the present leases,
 * so it works back from those, through the ties that later records have changed. For one page.
 */
public final class LeaseTracer {
  private static final int RECORDS_A_READ = 64;
  private static final int PAGE_RECORDS_MAX = 1 << 16;
  private static final long PAGE_BYTES_MAX = 64L << 20;

  private final StateStore store;
  private final SnapshotReader reader;
  private final Function<Set<Key>, PresentClaims> present;

  /** The order ID of each counter's version. */
  private final Map<Key, Long> counters = new HashMap<>();

  /** The lease of each key that had one. */
  private final Map<Key, Long> leased = new HashMap<>();

  private final Map<Long, LeaseHeader> headers = new HashMap<>();
  private final Map<Key, Long> claimed = new HashMap<>();
  private final Set<Key> unknown = new HashSet<>();

  /** What claims have added to some counters, at the last order ID. */
  public record PresentClaims(long order, Map<Key, Long> byCounter) {}

  /** The records that remain to be searched. */
  public record Cursor(long after, long through) {}

  /**
   * A part of the answer.
   *
   * @param remainingMillis at least 1 for each key
   * @param claimed its sum over all pages is what claims had added to each counter, modulo 2^64
   * @param claimsUnknown counters whose records do not say what their claims were before
   * @param next null on the last page
   */
  public record Page(
      Map<Key, Long> remainingMillis,
      Map<Key, Long> claimed,
      Set<Key> claimsUnknown,
      @Nullable Cursor next) {}

  public LeaseTracer(StateStore store, Function<Set<Key>, PresentClaims> present) {
    this.store = store;
    this.reader = new SnapshotReader(store);
    this.present = present;
  }

  /**
   * Throws as {@link SnapshotReader#get} does.
   *
   * @param from null for the first page; otherwise between {@code at} and the last order ID
   */
  public Page trace(List<Key> keys, long at, @Nullable Cursor from) {
    // A lease that is missing now has ended by the order ID that is read next.
    keys.forEach(key -> note(key, reader.get(key, at)));
    Cursor cursor = from;
    if (cursor == null) {
      PresentClaims now = present.apply(counters.keySet());
      claimed.putAll(now.byCounter());
      cursor = new Cursor(at, now.order());
    }
    Cursor next = hasChanges(cursor.through()) ? search(cursor) : null;
    return new Page(remaining(at), claimed, unknown, next);
  }

  private void note(Key key, @Nullable Version version) {
    if (version != null && version.state() instanceof KeyState.Counter) {
      counters.put(key, version.order());
    } else if (version != null && version.lease() != Version.NO_LEASE) {
      leased.put(key, version.lease());
      headers.computeIfAbsent(version.lease(), reader::endOf);
    }
  }

  private boolean hasChanges(long through) {
    return !headers.keySet().containsAll(leased.values())
        || counters.entrySet().stream()
            .anyMatch(each -> {
              Version last = reader.get(each.getKey(), through);
              return last == null || last.order() != each.getValue();
            });
  }

  private @Nullable Cursor search(Cursor from) {
    long after = from.after();
    long firstBytes = -1;
    while (after < from.through()) {
      int count = (int) Math.min(RECORDS_A_READ, from.through() - after);
      List<JournalRecord> records = store.recordsAfter(after, count);
      records.forEach(this::undo);
      after = records.getLast().order();
      firstBytes = firstBytes < 0 ? records.getFirst().bytesBefore() : firstBytes;
      if (after - from.after() >= PAGE_RECORDS_MAX
          || records.getLast().bytesBefore() - firstBytes >= PAGE_BYTES_MAX) {
        break;
      }
    }
    return after < from.through() ? new Cursor(after, from.through()) : null;
  }

  private void undo(JournalRecord record) {
    SideEffects side = record.side();
    if (side == null) {
      record.effects().stream()
          .map(Effect::key)
          .filter(counters::containsKey)
          .forEach(unknown::add);
    } else {
      side.ties().forEach(this::undo);
    }
  }

  private void undo(SideEffects.Tie tie) {
    SideEffects.Former former = tie.former();
    if (counters.containsKey(tie.key()) && former != null) {
      claimed.merge(tie.key(), former.claim() - tie.claim(), Long::sum);
    } else if (counters.containsKey(tie.key()) && (tie.removed() || tie.claim() != 0)) {
      unknown.add(tie.key());
    } else if (former != null && Objects.equals(leased.get(tie.key()), tie.lease())) {
      headers.putIfAbsent(
          tie.lease(), new LeaseHeader(tie.lease(), former.ttlMillis(), former.deadlineMillis()));
    }
  }

  /**
   * A state lasts until the next commit, so its times are those of that instant. Only a lease that
   * had run out by then is measured from the state's own commit.
   */
  private Map<Key, Long> remaining(long at) {
    Map<Key, Long> remaining = new HashMap<>();
    if (headers.isEmpty()) {
      return remaining;
    }
    Head head = store.head();
    boolean isLast = at == head.order().order();
    long ended = isLast ? head.clock().millis() : clockOf(at + 1);
    long began = isLast || at <= head.retention().floor() ? ended : clockOf(at);
    leased.forEach((key, lease) -> {
      LeaseHeader header = headers.get(lease);
      if (header != null) {
        long left = header.remainingMillis(header.remainingMillis(ended) > 0 ? ended : began);
        remaining.put(key, Math.clamp(left, 1, header.ttlMillis()));
      }
    });
    return remaining;
  }

  private long clockOf(long order) {
    return store.recordsAfter(order - 1, 1).getFirst().origin().clockMillis();
  }
}
