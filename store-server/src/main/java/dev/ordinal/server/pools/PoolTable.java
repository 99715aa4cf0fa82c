package dev.ordinal.server.pools;

import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.PoolUpdate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest state of some pools, for all watches of them. For one thread at a time.
 *
 * <p>Each pool has a numbered slot. A deleted pool leaves its slot to the next new one, so the
 * table is never longer than the most pools that existed at once.
 */
public final class PoolTable {
  /** The definitions in one update have at most the size of this many pages. */
  private static final int UPDATE_PAGES_MAX = 4;

  private final long pageBytes;
  private final List<PoolSlot> slots = new ArrayList<>();
  private final Map<Key, PoolSlot> byKey = new HashMap<>();
  private final Deque<PoolSlot> vacant = new ArrayDeque<>();

  /**
   * By number, the order ID of each slot's last change. Scanning this array for a watch costs less
   * than keeping the slots sorted by it for every commit.
   */
  private long[] changedAt = new long[0];

  /** The last order ID that has changed a pool in more than its ordinary use. */
  private long lastDefinedAt;

  private long order;
  private long bytes;

  /** A page of the first state ends once its slots have {@code pageBytes} on the heap. */
  public PoolTable(long pageBytes) {
    this.pageBytes = pageBytes;
  }

  /**
   * What a watch has been sent.
   *
   * @param order it has all changes through this order ID, of the slots that it knows
   * @param known how many slots it has got so far; {@link #ALL} once its first state is complete
   */
  public record Position(long order, int known) {
    private static final int ALL = Integer.MAX_VALUE;

    /** That of a new watch. */
    public static final Position START = new Position(0, 0);

    /** Whether the watch has the complete state at {@code order}. */
    public boolean isLoaded() {
      return known == ALL;
    }
  }

  /** A message, and the position of a watch that has been sent it. */
  public record Step(PoolUpdate update, Position position) {}

  /**
   * Takes the next event of a subscription that has begun with the state.
   *
   * @return false if the subscription has ended, and the table can no longer follow
   */
  public boolean take(FeedEvent event) {
    switch (event) {
      case FeedEvent.State(long at, List<Row> rows, _) -> {
        order = at;
        rows.forEach(row -> put(row.key(), row.version().state()));
      }
      case FeedEvent.Records(List<JournalRecord> records) -> records.forEach(this::apply);
      case FeedEvent.Progress(long through) -> order = through;
      case FeedEvent.SnapshotRequired _ -> {
        return false;
      }
    }
    return true;
  }

  private void apply(JournalRecord record) {
    order = record.order();
    for (Effect effect : record.effects()) {
      put(effect.key(), effect.state());
    }
  }

  private void put(Key key, KeyState state) {
    PoolSlot slot = byKey.get(key);
    if (state instanceof KeyState.Pool(ResourcePool pool)) {
      if (slot == null) {
        slot = vacant.isEmpty() ? addSlot() : vacant.pop();
        byKey.put(key, slot);
      }
      bytes -= slot.bytes();
      slot.fill(key, pool, order);
    } else if (slot != null) {
      byKey.remove(key);
      vacant.push(slot);
      bytes -= slot.bytes();
      slot.vacate(order);
    } else {
      return;
    }
    bytes += slot.bytes();
    changedAt[slot.number()] = order;
    lastDefinedAt = Math.max(lastDefinedAt, slot.definedAt());
  }

  private PoolSlot addSlot() {
    PoolSlot slot = new PoolSlot(slots.size());
    slots.add(slot);
    bytes += slot.bytes();
    if (slots.size() > changedAt.length) {
      changedAt = Arrays.copyOf(changedAt, 2 * slots.size());
    }
    return slot;
  }

  /** The order ID of the table's state. */
  public long order() {
    return order;
  }

  /** The number of its slots, all of which {@link #stepFrom} may visit. */
  public int size() {
    return slots.size();
  }

  /** The estimated heap size. */
  public long bytes() {
    return bytes;
  }

  /**
   * The next message for a watch at {@code position}.
   *
   * <p>The first state is sent in pages, and the table may change between them. The last page
   * therefore adds what has changed since the first one. That needs no snapshot for the watch. If
   * very many pools are new or resized, a watch gets all pools in pages again.
   */
  public Step stepFrom(Position position) {
    return position.isLoaded() && redefinesMuch(position.order)
        ? step(Position.START)
        : step(position);
  }

  private boolean redefinesMuch(long known) {
    if (lastDefinedAt <= known) {
      return false;
    }
    long defined = 0;
    for (int number = 0; number < slots.size(); number++) {
      if (changedAt[number] > known && slots.get(number).definedAt() > known) {
        defined += slots.get(number).bytes();
      }
    }
    return defined > UPDATE_PAGES_MAX * pageBytes;
  }

  private Step step(Position position) {
    PoolUpdateBuilder update = new PoolUpdateBuilder();
    int known = Math.min(position.known, slots.size());
    int next = known;
    for (long paged = 0; next < slots.size() && paged < pageBytes; next++) {
      update.addDefined(slots.get(next));
      paged += slots.get(next).bytes();
    }
    if (next < slots.size()) {
      return new Step(update.page(), new Position(known == 0 ? order : position.order, next));
    }
    for (int number = 0; number < known; number++) {
      if (changedAt[number] > position.order) {
        update.addChanged(slots.get(number), position.order);
      }
    }
    return new Step(update.completeAt(order), new Position(order, Position.ALL));
  }
}
