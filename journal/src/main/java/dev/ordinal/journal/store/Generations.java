package dev.ordinal.journal.store;

import dev.ordinal.journal.state.Head;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of generations that the database holds.
 *
 * <pre>
 *   row    BE64 format4Through, then of each generation: BE64 first, BE64 removable;
 *          BE64 writtenThrough, since format 6
 * </pre>
 *
 * @param format4Through the last order ID written in format 4 or older, or 0. Versions superseded
 *     through it are in {@link StateFamily#HISTORY}
 * @param writtenThrough the order ID of the last checkpoint: no later version is in the database
 * @param all at least one, the oldest first. The last one is still growing
 */
record Generations(long format4Through, long writtenThrough, List<Generation> all) {
  /** With more generations than this, each new one is larger than those before. */
  private static final long COUNT_FAIR = 32;

  private static final int GENERATION_BYTES = 2 * Long.BYTES;

  Generations {
    all = List.copyOf(all);
  }

  /** The list of a state without history, whose first record will follow {@code order}. */
  static Generations initial(long order) {
    return new Generations(0, order, List.of(new Generation(order + 1, 0)));
  }

  /**
   * The list for a state that is upgraded from format 4.
   *
   * @param collected the order ID through which its records are gone
   * @param last its last order ID
   */
  static Generations following(long collected, long last) {
    List<Generation> all = new ArrayList<>();
    if (collected < last) {
      all.add(new Generation(collected + 1, 0));
    }
    all.add(new Generation(last + 1, 0));
    return new Generations(last, last, all);
  }

  /**
   * Whether a new generation should begin after {@code now}, see {@link Generation#isFull}. If
   * there are many, the last one must first reach a share of the retained history. That limits
   * their number under a long hold, because a historical read searches every later generation.
   *
   * @param deletedBytes of the keys and values that it has deleted, which stay as long as it does
   */
  boolean isLastFull(Head start, Head now, long deletedBytes, long bytesMax) {
    long orders = now.order().order() - last().first() + 1;
    long kept = now.order().order() - collectedThrough();
    boolean isFair = all.size() < COUNT_FAIR || orders >= kept / COUNT_FAIR;
    return orders > 0
        && isFair
        && (deletedBytes >= bytesMax || last().isFull(start, now, bytesMax));
  }

  Generation last() {
    return all.getLast();
  }

  /** The last order ID of the dropped generations. */
  long collectedThrough() {
    return all.getFirst().first() - 1;
  }

  /** The generations that contain an order ID after {@code order}, the oldest first. */
  List<Generation> after(long order) {
    int from = all.size() - 1;
    while (from > 0 && all.get(from).first() > order + 1) {
      from--;
    }
    return all.subList(from, all.size());
  }

  /** With another generation from {@code first} on. */
  Generations beginning(long first) {
    List<Generation> more = new ArrayList<>(all);
    more.add(new Generation(first, 0));
    return new Generations(format4Through, writtenThrough, more);
  }

  /** After a checkpoint through {@code order}, with {@code removable} more versions. */
  Generations writing(long order, long removable) {
    List<Generation> counted = new ArrayList<>(all);
    counted.set(all.size() - 1, last().with(removable));
    return new Generations(format4Through, order, counted);
  }

  /** Without those that end at {@code order} or before. */
  Generations without(long order) {
    int kept = 0;
    while (kept < all.size() - 1 && all.get(kept + 1).first() <= order + 1) {
      kept++;
    }
    return new Generations(format4Through, writtenThrough, all.subList(kept, all.size()));
  }

  /** Whether collecting through {@code order} may remove a generation, or rows of format 4. */
  boolean hasRemovable(long order) {
    return format4Through != 0 || without(order).all.size() < all.size();
  }

  /** The number of versions in the generations that {@code later} no longer lists. */
  long removedUntil(Generations later) {
    return all.stream()
        .filter(each -> each.first() < later.all.getFirst().first())
        .mapToLong(Generation::removable)
        .sum();
  }

  /** The list after {@link Format4Cleaner} has finished. */
  Generations withoutFormat4() {
    return new Generations(0, writtenThrough, all);
  }

  byte[] encode() {
    ByteBuffer row = ByteBuffer.allocate(2 * Long.BYTES + all.size() * GENERATION_BYTES);
    row.putLong(format4Through);
    all.forEach(each -> row.putLong(each.first()).putLong(each.removable()));
    return row.putLong(writtenThrough).array();
  }

  /** The generations of a database whose head is at {@code lastOrder}. */
  static Generations decode(byte[] row, long lastOrder) {
    int bytes = row.length - Long.BYTES;
    if (bytes < GENERATION_BYTES || bytes % Long.BYTES != 0) {
      throw StorageFailure.unreadable("the generations of the state", row.length + " bytes long");
    }
    ByteBuffer buffer = ByteBuffer.wrap(row);
    long format4Through = buffer.getLong();
    List<Generation> all = new ArrayList<>();
    while (buffer.remaining() >= GENERATION_BYTES) {
      all.add(new Generation(buffer.getLong(), buffer.getLong()));
    }
    return new Generations(
        format4Through, buffer.hasRemaining() ? buffer.getLong() : lastOrder, all);
  }
}
