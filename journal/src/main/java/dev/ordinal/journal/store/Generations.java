package dev.ordinal.journal.store;

import dev.ordinal.journal.state.Head;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The past that a state holds, by generations.
 *
 * <pre>
 *   row    BE64 formerThrough, then of each generation: BE64 first, BE64 removable;
 *          BE64 writtenThrough, since format 6
 * </pre>
 *
 * @param formerThrough the last order ID that a program of format 4 or before wrote; what was
 *     superseded through it lies in {@link StateFamily#HISTORY}; 0: nothing does
 * @param writtenThrough the order ID of the last checkpoint: no later version is in the database
 * @param all at least one, the oldest first; the last one goes on
 */
record Generations(long formerThrough, long writtenThrough, List<Generation> all) {
  /** With more generations than this, each new one is larger than those before. */
  private static final long COUNT_FAIR = 32;

  private static final int GENERATION_BYTES = 2 * Long.BYTES;

  Generations {
    all = List.copyOf(all);
  }

  /** Of a state without records. */
  static Generations initial() {
    return new Generations(0, 0, List.of(new Generation(1, 0)));
  }

  /**
   * Of a state of format 4.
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
   * Whether the order ID after {@code now} should begin another one, see {@link Generation#isFull}.
   * Where there are many, the last one must first have a fair part of what is kept: a hold can keep
   * much for long, and each reader of the past looks into every generation since.
   */
  boolean isLastFull(Head start, Head now, long bytesMax) {
    long orders = now.order().order() - last().first() + 1;
    long kept = now.order().order() - collectedThrough();
    boolean isFair = all.size() < COUNT_FAIR || orders >= kept / COUNT_FAIR;
    return orders > 0 && isFair && last().isFull(start, now, bytesMax);
  }

  Generation last() {
    return all.getLast();
  }

  /** The order ID through which everything is gone that only earlier ones need. */
  long collectedThrough() {
    return all.getFirst().first() - 1;
  }

  /** Those with an order ID after {@code order}, the oldest first. */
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
    return new Generations(formerThrough, writtenThrough, more);
  }

  /** After a checkpoint through {@code order}, with {@code removable} more versions. */
  Generations writing(long order, long removable) {
    List<Generation> counted = new ArrayList<>(all);
    counted.set(all.size() - 1, last().with(removable));
    return new Generations(formerThrough, order, counted);
  }

  /** Without those that end at {@code order} or before. */
  Generations without(long order) {
    int kept = 0;
    while (kept < all.size() - 1 && all.get(kept + 1).first() <= order + 1) {
      kept++;
    }
    return new Generations(formerThrough, writtenThrough, all.subList(kept, all.size()));
  }

  /** Whether collecting through {@code order} may remove a generation, or rows of format 4. */
  boolean hasRemovable(long order) {
    return formerThrough != 0 || without(order).all.size() < all.size();
  }

  /** How many versions went, if {@code later} followed this. */
  long removedUntil(Generations later) {
    return all.stream()
        .filter(each -> each.first() < later.all.getFirst().first())
        .mapToLong(Generation::removable)
        .sum();
  }

  /** When nothing of format 4 is left. */
  Generations withoutFormer() {
    return new Generations(0, writtenThrough, all);
  }

  byte[] encode() {
    ByteBuffer row = ByteBuffer.allocate(2 * Long.BYTES + all.size() * GENERATION_BYTES);
    row.putLong(formerThrough);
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
    long formerThrough = buffer.getLong();
    List<Generation> all = new ArrayList<>();
    while (buffer.remaining() >= GENERATION_BYTES) {
      all.add(new Generation(buffer.getLong(), buffer.getLong()));
    }
    return new Generations(
        formerThrough, buffer.hasRemaining() ? buffer.getLong() : lastOrder, all);
  }
}
