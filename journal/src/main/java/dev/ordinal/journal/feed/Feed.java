package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.store.StateStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Creates subscriptions and wakes them. A subscriber that keeps up reads the latest records from
 * memory. A slow one reads them from the store at its own pace, and blocks no one.
 */
public final class Feed {
  private static final long TAIL_BYTES_MAX = 16L << 20;

  /** With more ranges in all selections, filtering would slow commits. */
  private static final int FILTER_RANGES_MAX = 16;

  private final StateStore store;
  private final Tail tail;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /** The subscriptions with one selection. Its ID is the number of the filter that added it. */
  private record Audience(long id, int size) {}

  /** Guarded by this. */
  private final Map<Selection, Audience> subscribers = new LinkedHashMap<>();

  /**
   * The records that the tail keeps. It may lag: a subscriber reads from the store what is missing.
   */
  private volatile Tail.Filter filter = new Tail.Filter(0, List.of());

  private final Set<SnapshotPin> pins = ConcurrentHashMap.newKeySet();

  /** The last published order ID. */
  private volatile long head;

  public Feed(StateStore store) {
    this.store = store;
    this.head = store.head().order().order();
    this.tail = new Tail(head, TAIL_BYTES_MAX);
  }

  /** Publishes new records. Call it in commit order, after the store has written them. */
  public void published(List<JournalRecord> records) {
    if (records.isEmpty()) {
      return;
    }
    if (subscriptions.isEmpty()) {
      tail.skip(records.getLast().order());
    } else {
      tail.add(records, filter);
      tail.release(lowestPin());
    }
    head = records.getLast().order();
    subscriptions.forEach(Subscription::wake);
  }

  /**
   * Subscribes to the records after {@code afterOrder}. Throws {@link NotRetained} if that is below
   * the floor, and {@link IllegalArgumentException} if it is in the future.
   *
   * @param wake called when an idle subscription has new events. It runs on the apply thread, and
   *     must not block
   */
  public Subscription resume(long afterOrder, Selection selection, Runnable wake) {
    long last = head;
    if (afterOrder < 0 || afterOrder > last) {
      throw new IllegalArgumentException(
          "cannot resume after order ID %d: this replica has 0 to %d".formatted(afterOrder, last));
    }
    long floor = store.head().retention().floor();
    if (afterOrder < floor) {
      throw new NotRetained(afterOrder, floor, last);
    }
    return add(Subscription.after(afterOrder, this, selection, wake));
  }

  /**
   * Subscribes to a snapshot of the selected rows, and to the records after it. The snapshot is
   * taken at the first call of {@link Subscription#next}.
   */
  public Subscription withState(Selection selection, Runnable wake) {
    return add(Subscription.withState(this, selection, wake));
  }

  private Subscription add(Subscription subscription) {
    subscriptions.add(subscription);
    subscription.filteredFrom(updateFilter(subscription.selection(), 1));
    return subscription;
  }

  void remove(Subscription subscription) {
    if (subscriptions.remove(subscription)) {
      long _ = updateFilter(subscription.selection(), -1);
    }
  }

  /** Returns the ID of the selection. */
  private synchronized long updateFilter(Selection selection, int added) {
    long next = filter.number() + 1;
    Audience before = subscribers.getOrDefault(selection, new Audience(next, 0));
    if (before.size + added == 0) {
      subscribers.remove(selection);
    } else {
      subscribers.put(selection, new Audience(before.id, before.size + added));
    }
    List<Selection> distinct = subscribers.keySet().stream().limit(FILTER_RANGES_MAX + 1).toList();
    int ranges = distinct.stream().mapToInt(each -> Math.max(1, each.ranges().size())).sum();

    filter =
        new Tail.Filter(
            next, ranges > FILTER_RANGES_MAX ? List.of(Selection.EVERYTHING) : distinct);
    return before.id;
  }

  /** Keeps the present snapshot, and all later ones, readable until the pin is closed. */
  public SnapshotPin pin() {
    SnapshotPin pin = new SnapshotPin(this);
    pins.add(pin);
    // Only now: a collection that missed the pin has chosen an order ID at or below this one.
    pin.moveTo(store.head().order().order());
    return pin;
  }

  void remove(SnapshotPin pin) {
    pins.remove(pin);
  }

  /**
   * The oldest order ID that a subscriber or a pin needs, which delays garbage collection for a
   * limited time. {@link Long#MAX_VALUE} if there is none.
   */
  public long lowestPin() {
    long lowest = Long.MAX_VALUE;
    for (Subscription subscription : subscriptions) {
      lowest = Math.min(lowest, subscription.cursor());
    }
    for (SnapshotPin pin : pins) {
      lowest = Math.min(lowest, pin.order());
    }
    return lowest;
  }

  long head() {
    return head;
  }

  StateStore store() {
    return store;
  }

  /** Whether the record is buffered. */
  boolean has(long order) {
    return tail.find(order) != null;
  }

  /** Records after {@code afterOrder}, at least one if there is one. */
  List<SharedRecord> recordsAfter(long afterOrder, int countMax) {
    SharedRecord next = tail.find(afterOrder + 1);
    return next != null
        ? List.of(next)
        : store.recordsAfter(afterOrder, countMax).stream().map(SharedRecord::new).toList();
  }

  /** See {@link Tail#endOfGaps}. */
  long endOfGaps(long after, long through, long firstFilter) {
    return tail.endOfGaps(after, through, firstFilter);
  }
}
