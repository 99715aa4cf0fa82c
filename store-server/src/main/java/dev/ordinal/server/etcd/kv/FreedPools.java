package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What the deletions of a transaction do to pools, for the reads that follow them in it. */
final class FreedPools {
  private static final int PAGE_KEYS = 4_096;

  private final KvView before;
  private final long revision;
  private final Map<Key, Version> pools = new HashMap<>();

  /** Deletions may overlap. */
  private final Set<Key> freedRows = new HashSet<>();

  private FreedPools(KvView before, long revision) {
    this.before = before;
    this.revision = revision;
  }

  /**
   * The version at {@code revision} of each pool that a deleted row has held. That of a name is a
   * deletion.
   */
  static Map<Key, Version> of(List<KeyRange> deletions, KvView before, long revision) {
    FreedPools freed = new FreedPools(before, revision);
    deletions.forEach(freed::delete);
    return freed.pools;
  }

  private void delete(KeyRange range) {
    Key from = range.start();
    while (from != null && range.contains(from)) {
      KeyPage page = before.scanKeys(new KeyRange(from, range.end()), PAGE_KEYS);
      for (KeyPage.Entry row : page.entries()) {
        List<Allocation> allocations = row.header().state().allocations();
        if (!allocations.isEmpty() && freedRows.add(row.key())) {
          allocations.forEach(this::free);
        }
      }
      from = page.resumeAt();
    }
  }

  private void free(Allocation allocation) {
    Version last = Objects.requireNonNull(pools.computeIfAbsent(allocation.pool(), before::get));
    KeyState rest = allocation.freedFrom(((KeyState.Pool) last.state()).pool());
    KeyAge age = last.order() == revision ? last.age() : KeyAge.after(last, revision);
    pools.put(allocation.pool(), new Version(revision, rest, age));
  }
}
