package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.Range;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Keys of one kind, some of them in use. A key that is worn is left for a new one: judges look at
 * each key by itself, and that costs more the more has happened to it.
 */
final class KeyPool {
  /** A transaction can read this many of its keys at once, whatever else it reads. */
  private static final int RECENT_MAX = 1_000;

  private final String prefix;
  private final int usesMax;

  /** How often each key in use was used. */
  private final Map<String, Integer> uses = new TreeMap<>();

  private int begun;

  KeyPool(String prefix, int width, int usesMax) {
    this.prefix = prefix;
    this.usesMax = usesMax;
    for (int i = 0; i < width; i++) {
      begin();
    }
  }

  private void begin() {
    begun++;
    uses.put(key(begun), 0);
  }

  /** Keys sort as they were begun. */
  private String key(int number) {
    return "%s%06d".formatted(prefix, number);
  }

  List<String> inUse() {
    return new ArrayList<>(uses.keySet());
  }

  String pick(Chance chance) {
    return chance.pick(inUse());
  }

  /** {@code key} was used {@code times} more; nothing happens if it was left before. */
  void use(String key, int times) {
    Integer used = uses.computeIfPresent(key, (_, before) -> before + times);
    if (used != null && used >= usesMax) {
      uses.remove(key);
      begin();
    }
  }

  /** The oldest key in use, and all that were begun after it. */
  Range current() {
    return new Range(inUse().getFirst(), Range.under(prefix).until());
  }

  /** Those that were begun last, in use or not. */
  List<Range> recent() {
    return IntStream.rangeClosed(Math.max(1, begun - RECENT_MAX + 1), begun)
        .mapToObj(number -> Range.of(key(number)))
        .toList();
  }
}
