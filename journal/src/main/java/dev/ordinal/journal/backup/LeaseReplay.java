package dev.ordinal.journal.backup;

import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.SideEffects.Terms;
import dev.ordinal.journal.record.SideEffects.Tie;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Rebuilds the leases from a base and the changes after it. Its memory is bounded by the source's
 * limits on leases. Methods throw {@link IllegalArgumentException} if a change does not fit.
 */
public final class LeaseReplay {
  private final NavigableMap<Long, Entry> byId = new TreeMap<>();
  private long madeCount;

  private static final class Entry {
    private Terms terms;

    /** The claim on each counter, and 0 for each attached key. */
    private final NavigableMap<Key, Long> ties = new TreeMap<>();

    private Entry(Terms terms) {
      this.terms = terms;
    }
  }

  /** {@code madeCount} is the number of leases that the store had made for a time to live. */
  public LeaseReplay(long madeCount) {
    this.madeCount = madeCount;
  }

  public long madeCount() {
    return madeCount;
  }

  public void apply(Interlude interlude) {
    if (interlude.listsAllLeases()) {
      Set<Long> unlisted = new HashSet<>(byId.keySet());
      interlude.leases().forEach(terms -> unlisted.remove(terms.id()));
      unlisted.forEach(this::end);
    }
    apply(interlude.leases(), List.of());
  }

  /** Leases begin before the ties change, and end after that. */
  public void apply(List<Terms> leases, List<Tie> ties) {
    for (Terms terms : leases) {
      if (!terms.hasEnded()) {
        byId.computeIfAbsent(terms.id(), _ -> new Entry(terms)).terms = terms;
        madeCount = Math.max(madeCount, -terms.id());
      }
    }
    ties.forEach(this::tie);
    leases.stream().filter(Terms::hasEnded).forEach(terms -> end(terms.id()));
  }

  private void tie(Tie tie) {
    Entry lease = byId.get(tie.lease());
    if (lease == null) {
      throw new IllegalArgumentException(
          "%s is tied to the unknown lease %d".formatted(tie.key(), tie.lease()));
    }
    if (tie.removed()) {
      lease.ties.remove(tie.key());
    } else {
      lease.ties.put(tie.key(), tie.claim());
    }
  }

  private void end(long id) {
    Entry lease = byId.remove(id);
    if (lease != null && !lease.ties.isEmpty()) {
      throw new IllegalArgumentException(
          "lease %d ends while %s is tied to it".formatted(id, lease.ties.firstKey()));
    }
  }

  /**
   * The leases, ascending by ID, for a store whose clock continues at {@code clockMillis}. A
   * granted lease gets its full time to live, from the store's first tick. A key with a time to
   * live keeps the time that it had left.
   */
  public List<LeaseImage> images(long clockMillis) {
    List<LeaseImage> images = new ArrayList<>(byId.size());
    for (Entry lease : byId.values()) {
      Terms terms = lease.terms;
      long deadline = Math.min(terms.deadlineMillis(), clockMillis + terms.ttlMillis());
      NavigableMap<Key, Long> claims = new TreeMap<>(lease.ties);
      claims.values().removeIf(claim -> claim == 0);
      images.add(
          new LeaseImage(
              new LeaseHeader(terms.id(), terms.ttlMillis(), deadline, terms.owner()),
              lease.ties.keySet().stream().filter(key -> !claims.containsKey(key)).toList(),
              claims));
    }
    return images;
  }
}
