package dev.ordinal.journal.model;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.pool.Shortage;
import dev.ordinal.journal.record.KeyState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pool as the contract tells it. It keeps no use: that is summed from all rows whenever it is
 * needed. It reads and writes the texts itself, and shares no arithmetic with the journal.
 */
public record ModelPool(
    SortedMap<String, Long> capacity, SortedMap<String, String> labels, boolean closed) {
  private static final Pattern DIMENSION = Pattern.compile("(\\S+)=\\d+/(\\d+)");
  private static final Pattern TRUE_CAPACITY = Pattern.compile(" capacity:(\\S+):(\\d+)");
  private static final Pattern LABEL = Pattern.compile(" label:(\\S+):(\\S+)");
  private static final Pattern AMOUNT = Pattern.compile("(\\S+)=(\\d+)");

  static final KeyState NAME =
      new KeyState.Pool(
          ResourcePool.parse("allocations=1 exclusive closed".getBytes(StandardCharsets.US_ASCII)));

  /** Null if {@code state} is not a pool, or is a name. */
  static @Nullable ModelPool of(@Nullable KeyState state) {
    if (!(state instanceof KeyState.Pool(ResourcePool pool)) || state.equals(NAME)) {
      return null;
    }
    SortedMap<String, Long> capacity = read(DIMENSION, pool.toString());
    capacity.putAll(read(TRUE_CAPACITY, pool.toString()));
    SortedMap<String, String> labels = new TreeMap<>();
    LABEL.matcher(pool.toString()).results().forEach(it -> labels.put(it.group(1), it.group(2)));
    return new ModelPool(capacity, labels, pool.toString().endsWith(" closed"));
  }

  public static SortedMap<String, Long> numbers(Amounts amounts) {
    return read(AMOUNT, amounts.toString());
  }

  private static SortedMap<String, Long> read(Pattern term, String text) {
    SortedMap<String, Long> numbers = new TreeMap<>();
    term.matcher(text)
        .results()
        .forEach(each -> numbers.put(each.group(1), Long.valueOf(each.group(2))));
    return numbers;
  }

  /** The first dimension in which {@code wanted} does not fit beside {@code held}, or null. */
  public @Nullable Shortage shortage(SortedMap<String, Long> wanted, List<Amounts> held) {
    Map<String, Long> used = sum(held);
    for (Map.Entry<String, Long> each : wanted.entrySet()) {
      long free = capacity.getOrDefault(each.getKey(), 0L) - used.getOrDefault(each.getKey(), 0L);
      if (each.getValue() > free) {
        return new Shortage(each.getKey(), each.getValue(), free);
      }
    }
    return null;
  }

  public static SortedMap<String, Long> sum(List<Amounts> held) {
    SortedMap<String, Long> sum = new TreeMap<>();
    for (Amounts each : held) {
      numbers(each).forEach((name, amount) -> sum.merge(name, amount, Math::addExact));
    }
    return sum;
  }

  /** What clients see of it while rows hold {@code held}. */
  public ResourcePool holding(List<Amounts> held) {
    return holding(held, List.of());
  }

  /** The same if {@code reserved} are among them. */
  ResourcePool holding(List<Amounts> held, List<Amounts> reserved) {
    Map<String, Long> used = sum(held);
    StringBuilder text = new StringBuilder();
    StringBuilder exceeded = new StringBuilder();
    Set<String> names = new TreeSet<>(capacity.keySet());
    names.addAll(used.keySet());
    for (String name : names) {
      long use = used.getOrDefault(name, 0L);
      long all = capacity.getOrDefault(name, 0L);
      text.append(use > 0 || all > 0 ? name + "=" + use + "/" + Math.max(use, all) + " " : "");
      exceeded.append(use > all ? " capacity:" + name + ":" + all : "");
    }
    sum(reserved).forEach((name, amount) -> exceeded.append(" reserved:" + name + ":" + amount));
    labels.forEach((name, value) -> exceeded.append(" label:" + name + ":" + value));
    text.append("allocations=")
        .append(held.size())
        .append(exceeded)
        .append(closed ? " closed" : "");
    return ResourcePool.parse(text.toString().getBytes(StandardCharsets.US_ASCII));
  }
}
