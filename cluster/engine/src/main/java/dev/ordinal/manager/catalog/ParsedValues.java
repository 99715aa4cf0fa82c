package dev.ordinal.manager.catalog;

import dev.ordinal.client.Value;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cache of parsed values with a fixed size. It is set-associative, like a processor's cache: a
 * hash selects a few slots, and a new entry replaces the one with the same hash or a random one.
 *
 * <p>It takes no lock. Entries are immutable and are compared by content, so a race between threads
 * only causes a value to be parsed again.
 */
final class ParsedValues<T> {
  private static final int WAYS = 4;

  private final @Nullable Entry<T>[] slots;

  private record Entry<T>(int hash, Value value, T parsed) {}

  /** Holds at most {@code capacity} values, which is at least {@value #WAYS}. */
  @SuppressWarnings("unchecked") // Java cannot create an array of a generic type.
  ParsedValues(int capacity) {
    this.slots = (@Nullable Entry<T>[]) new Entry<?>[capacity / WAYS * WAYS];
  }

  T get(int hash, Value value, Function<Value, T> parse) {
    int slot = slot(hash);
    Entry<T> entry = slots[slot];
    if (entry == null || !entry.value().equals(value)) {
      entry = new Entry<>(hash, value, parse.apply(value));
      slots[slot] = entry;
    }
    return entry.parsed();
  }

  /** Null if the value is not cached. */
  @Nullable T find(int hash, Value value) {
    Entry<T> entry = slots[slot(hash)];
    return entry != null && entry.value().equals(value) ? entry.parsed() : null;
  }

  void put(int hash, Value value, T parsed) {
    slots[slot(hash)] = new Entry<>(hash, value, parsed);
  }

  void remove(int hash) {
    int slot = slot(hash);
    Entry<T> entry = slots[slot];
    if (entry != null && entry.hash() == hash) {
      slots[slot] = null;
    }
  }

  private int slot(int hash) {
    int first = Math.floorMod(hash ^ (hash >>> 16), slots.length / WAYS) * WAYS;
    int free = -1;
    for (int slot = first; slot < first + WAYS; slot++) {
      Entry<T> entry = slots[slot];
      if (entry == null) {
        free = slot;
      } else if (entry.hash() == hash) {
        return slot;
      }
    }
    return free >= 0 ? free : first + ThreadLocalRandom.current().nextInt(WAYS);
  }
}
