package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a request needs from the store, on any of its branches or on those that it took. */
public final class KvNeeds {
  /** The most keys that a small request reads. */
  private static final int SMALL_KEYS_MAX = 16;

  private final List<KeyRange> returned = new ArrayList<>(2);
  private final List<KeyRange> compared = new ArrayList<>(2);
  private final List<KeyRange> deleted = new ArrayList<>(0);
  private boolean writes;
  private boolean puts;

  /** Such a read also looks up the versions that the puts have replaced. */
  private boolean readsAfterPut;

  private long newestRevision;
  private int ranges;
  private int serializableRanges;

  private KvNeeds() {}

  public static KvNeeds of(KvOp request) {
    KvNeeds needs = new KvNeeds();
    request.forEach(needs::add);
    return needs;
  }

  /** What the answer to a committed request needs. Its conditions are not evaluated again. */
  public static KvNeeds ofReplay(KvOp request, List<Boolean> path) {
    KvNeeds needs = new KvNeeds();
    needs.writes = true;
    if (!onlyDeletesOneKey(request, path)) {
      request.forEachTaken(path.iterator(), needs::add);
    }
    return needs;
  }

  /** Whether all that ran is a deletion whose count follows from the outcome: 1 if it changed. */
  static boolean onlyDeletesOneKey(KvOp request, List<Boolean> path) {
    List<KvOp> taken = new ArrayList<>(1);
    request.forEachTaken(path.iterator(), taken::add);
    return taken.size() == 1
        && taken.getFirst() instanceof KvOp.Delete(KeyRange keys, boolean returnsPrevious)
        && !returnsPrevious
        && EtcdKeys.isOneKey(keys);
  }

  static KeyRange keysOf(Condition condition) {
    return switch (condition.scope()) {
      case Condition.OneKey(Key key) -> KeyRange.of(key);
      case Condition.EveryKey(KeyRange range) -> range;
    };
  }

  private void add(KvOp op) {
    switch (op) {
      case KvOp.Range range -> {
        returned.add(range.keys());
        newestRevision = Math.max(newestRevision, range.revision());
        readsAfterPut |= puts;
        ranges++;
        serializableRanges += range.serializable() ? 1 : 0;
      }
      case KvOp.Put put -> {
        writes = true;
        puts = true;
        if (put.returnsPrevious()) {
          returned.add(KeyRange.of(put.key()));
        }
      }
      case KvOp.Delete delete -> {
        writes = true;
        readsAfterPut |= puts;
        (delete.returnsPrevious() ? returned : deleted).add(delete.keys());
      }
      case KvOp.Txn txn -> txn.conditions().forEach(each -> compared.add(keysOf(each)));
    }
  }

  /** Whether it has to enter the log. */
  public boolean writes() {
    return writes;
  }

  /** Whether it reads at a revision of its own choice. */
  public boolean namesRevision() {
    return newestRevision > 0;
  }

  /**
   * Whether a stale state at revision {@code applied} may answer it. A later revision that it names
   * may exist on other replicas: an STM reads at the revision that another replica told it.
   */
  public boolean isSerializableAt(long applied) {
    return ranges > 0 && serializableRanges == ranges && newestRevision <= applied;
  }

  /** Whether its answer is built from stored rows, and not from its outcome alone. */
  public boolean readsRows() {
    return !writes || !returned.isEmpty() || !deleted.isEmpty();
  }

  /** Whether its answer takes only a few lookups of single keys. */
  public boolean isSmall() {
    return isSmall(returned) && isSmall(deleted) && (writes || isSmall(compared));
  }

  /** Whether a small request surely looks up only keys that {@code test} accepts. */
  public boolean looksUpOnly(Predicate<Key> test) {
    return !readsAfterPut
        && all(returned, test)
        && all(deleted, test)
        && (writes || all(compared, test));
  }

  private static boolean all(List<KeyRange> keys, Predicate<Key> test) {
    for (KeyRange key : keys) {
      if (!test.test(key.start())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isSmall(List<KeyRange> ranges) {
    for (KeyRange range : ranges) {
      if (!EtcdKeys.isOneKey(range)) {
        return false;
      }
    }
    return ranges.size() <= SMALL_KEYS_MAX;
  }

  /** The keys whose contents the caller learns of. */
  public List<KeyRange> revealed() {
    return Stream.concat(returned.stream(), compared.stream()).toList();
  }
}
