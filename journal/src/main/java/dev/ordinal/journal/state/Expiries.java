package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.validation.CurrentState;
import dev.ordinal.journal.validation.LeaseCleanup;
import dev.ordinal.journal.validation.Write;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The queue of the rows with a time to live, by deadline. It is an index in storage, so its heap
 * does not depend on their number. Only its front is cached, and no outcome depends on that cache.
 */
final class Expiries {
  /** Other commits wait while a tick deletes these. The next tick follows soon if more are due. */
  static final int ROWS_PER_TICK_MAX = 4_096;

  private static final int PAGE_ROWS = 256;
  private static final int FRONT_ROWS_MAX = 2 * PAGE_ROWS;

  private final StateView stored;
  private final Capacity.Leasing capacity;

  /** All expiries before {@link #boundary}. */
  private final NavigableSet<Expiry> front = new TreeSet<>();

  /** Null if the front has all expiries. */
  private @Nullable Expiry boundary = Expiry.FIRST;

  private ExpiryChanges inSlot = new ExpiryChanges();

  Expiries(StateView stored, Capacity.Leasing capacity) {
    this.stored = stored;
    this.capacity = capacity;
  }

  void begin() {
    inSlot = new ExpiryChanges();
  }

  /** What the slot changed. */
  Map<Expiry, Boolean> end() {
    return inSlot.all();
  }

  /** Follows a commit. Returns whether it has set a deadline. */
  boolean committed(List<Write> writes, List<Effect> effects) {
    boolean hasLimited = false;
    for (int i = 0; i < writes.size(); i++) {
      Write write = writes.get(i);
      Write.Prior prior = write.prior();
      if (prior != null && Expiry.isDeadline(prior.lease())) {
        remove(new Expiry(Expiry.deadlineIn(prior.lease()), write.key()));
      }
      hasLimited |= write.tenure() instanceof Tenure.Limited;
    }
    boolean hasDeadline = false;
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      if (Expiry.isDeadline(effect.lease())) {
        add(new Expiry(Expiry.deadlineIn(effect.lease()), effect.key()));
        hasDeadline = true;
      }
    }
    return hasLimited && hasDeadline;
  }

  private void add(Expiry expiry) {
    inSlot.change(expiry, true);
    if (boundary == null || expiry.compareTo(boundary) < 0) {
      front.add(expiry);
      if (front.size() > FRONT_ROWS_MAX) {
        boundary = front.removeLast();
      }
    }
  }

  private void remove(Expiry expiry) {
    inSlot.change(expiry, false);
    front.remove(expiry);
  }

  /** The replicated time at which the next row is due; {@link Long#MAX_VALUE} if there is none. */
  long firstDue() {
    Expiry first = next(Expiry.FIRST);
    return first == null ? Long.MAX_VALUE : dueAt(first);
  }

  private static long dueAt(Expiry expiry) {
    return expiry.deadlineMillis() + Clock.LAG_MILLIS_MAX;
  }

  /** The first expiry after {@code last}. It extends the front as far as that takes. */
  private @Nullable Expiry next(Expiry last) {
    if (boundary != null && front.higher(last) == null) {
      List<Expiry> page = inSlot.over(stored::expiries).first(boundary, PAGE_ROWS);
      front.addAll(page);
      boundary = page.size() < PAGE_ROWS ? null : page.getLast().successor();
    }
    return front.higher(last);
  }

  /**
   * The due rows in the order of their deadlines, up to the limits of one tick. If the last tick
   * has left a backlog, the rows that have become due since get half of these limits first.
   */
  LeaseCleanup due(long lastMillis, long clockMillis, CurrentState present) {
    Batch batch = new Batch(clockMillis, present);
    if (firstDue() <= lastMillis) {
      Expiry since = new Expiry(lastMillis + 1 - Clock.LAG_MILLIS_MAX, Key.EMPTY);
      for (Expiry row : inSlot.over(stored::expiries).first(since, rowsMax() / 2 + 1)) {
        if (!batch.add(row, 2)) {
          break;
        }
      }
    }
    Expiry row = next(Expiry.FIRST);
    while (row != null && batch.add(row, 1)) {
      row = next(row);
    }
    LeaseCleanup cleanup = new LeaseCleanup();
    batch.keys.forEach(cleanup::delete);
    return cleanup;
  }

  private int rowsMax() {
    return Math.min(ROWS_PER_TICK_MAX, capacity.leaseKeysMax());
  }

  /** The rows that one tick deletes. */
  private final class Batch {
    private final long clockMillis;
    private final CurrentState present;
    private final Set<Key> keys = new LinkedHashSet<>();
    private long keyBytes;
    private int allocations;
    private long poolBytes;

    Batch(long clockMillis, CurrentState present) {
      this.clockMillis = clockMillis;
      this.present = present;
    }

    /** Adds a due row within {@code 1 / parts} of the limits. Returns whether the batch has it. */
    boolean add(Expiry row, int parts) {
      Key key = row.key();
      if (keys.contains(key)) {
        return true;
      }
      if (dueAt(row) > clockMillis) {
        return false;
      }
      int moreAllocations = headerOf(row, present).state().allocations().size();
      long morePoolBytes = LeaseCleanup.poolBytesOf(key, present);
      boolean fits =
          keys.size() < rowsMax() / parts
              && keyBytes + key.length() <= capacity.leaseKeyBytesMax() / parts
              && allocations + moreAllocations <= Limits.LEASE_ALLOCATIONS_MAX / parts
              && poolBytes + morePoolBytes <= Limits.POOL_WRITE_BYTES_MAX / parts;
      if (!fits && !keys.isEmpty()) {
        return false;
      }
      keyBytes += key.length();
      allocations += moreAllocations;
      poolBytes += morePoolBytes;
      return keys.add(key);
    }
  }

  private static VersionHeader headerOf(Expiry row, CurrentState present) {
    VersionHeader header = present.header(row.key());
    if (header == null || header.lease() != Expiry.asLease(row.deadlineMillis())) {
      throw new IllegalStateException("the index has %s, but the row is %s".formatted(row, header));
    }
    return header;
  }
}
