package dev.ordinal.server.etcd.watch.plan;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * All watches of one replica. The cost of a change depends on the watches that match it, not on the
 * others. For one thread.
 *
 * @param <E> the type of an encoded event
 */
public final class WatchSet<E> {
  /** The most watches on one replica. */
  public static final int WATCHES_MAX = 100_000;

  private final WatchHistory<E> history;
  private final RangeIndex<Watch<E>> index = new RangeIndex<>();
  private final Set<Watch<E>> watches = new LinkedHashSet<>();
  private long revision;

  public WatchSet(WatchHistory<E> history, long revision) {
    this.history = history;
    this.revision = revision;
  }

  /**
   * Opens a stream without watches.
   *
   * @param onDue runs when an idle stream gets something to send; must not change any stream
   */
  public WatchStream<E> open(WatchAdmission admission, Runnable onDue) {
    return new WatchStream<>(this, admission, onDue);
  }

  /** The last revision that has been compared with the watches. */
  public long revision() {
    return revision;
  }

  public int size() {
    return watches.size();
  }

  /** Takes the next record. Those since the last one must have had no change of etcd's keys. */
  public void add(JournalRecord record) {
    long order = record.order();
    for (Effect effect : record.effects()) {
      index.forEachAt(
          effect.key(),
          watch -> {
            if (watch.filter().admitsKind(effect)) {
              watch.stream().owe(watch, order, order);
            }
          });
    }
    revision = order;
  }

  /** Moves on through {@code order}, past records without a change of etcd's keys. */
  public void advance(long order) {
    revision = order;
  }

  /** Moves on through {@code order}, past records that could not be read. Each watch tries them. */
  public void skip(long order) {
    if (order > revision) {
      watches.forEach(watch -> watch.stream().owe(watch, revision + 1, order));
      revision = order;
    }
  }

  WatchHistory<E> history() {
    return history;
  }

  void register(Watch<E> watch) {
    watches.add(watch);
    index.add(watch.filter().range(), watch);
  }

  void unregister(Watch<E> watch) {
    watches.remove(watch);
    index.remove(watch.filter().range(), watch);
  }
}
