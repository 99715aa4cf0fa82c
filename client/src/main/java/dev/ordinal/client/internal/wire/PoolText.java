package dev.ordinal.client.internal.wire;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses and writes the value of a pool's row, as in {@code Effect.is_pool} of record.proto. An
 * instance reads the pools that have certain dimensions, and so creates no names.
 */
public final class PoolText {
  /** The text of an exclusive name. */
  public static final String NAME = "allocations=1 exclusive closed";

  private static final int RECENT_MAX = 8;
  private static final String CAPACITY = "capacity:";
  private static final String RESERVED = "reserved:";
  private static final String LABEL = "label:";

  /** The parsers that were made last. A program has few kinds of pools. */
  private static volatile List<PoolText> recent = List.of();

  private final String[] names;

  /** What stands before each number: two for each dimension, and one for the allocations. */
  private final byte[][] leads;

  private PoolText(Value example) {
    this.names =
        Stream.of(example.text().split(" ", -1))
            .map(term -> term.split("=", 2))
            .filter(term -> term.length == 2 && term[1].contains("/"))
            .map(term -> term[0])
            .toArray(String[]::new);
    this.leads = new byte[2 * names.length + 1][];
    for (int i = 0; i <= names.length; i++) {
      String name = i < names.length ? names[i] : "allocations";
      leads[2 * i] = Utf8.array((i == 0 ? "" : " ") + name + "=");
    }
    for (int i = 0; i < names.length; i++) {
      leads[2 * i + 1] = new byte[] {'/'};
    }
  }

  /** What a pool has beside its amounts. */
  public record Settings(Map<String, String> labels, boolean isClosed) {}

  /** An overcommitted dimension appears as full, and its capacity follows in a separate term. */
  public static String write(
      Amounts capacity, Amounts used, Amounts reserved, long allocations, Settings settings) {
    SortedSet<String> names = new TreeSet<>(capacity.toMap().keySet());
    names.addAll(used.toMap().keySet());
    StringBuilder dimensions = new StringBuilder();
    StringBuilder terms = new StringBuilder();
    for (String name : names) {
      long use = used.get(name);
      long limit = capacity.get(name);
      dimensions.append(name + "=" + use + "/" + Math.max(use, limit) + " ");
      if (use > limit) {
        terms.append(" " + CAPACITY + name + ":" + limit);
      }
    }
    reserved.toMap().forEach((name, amount) -> terms.append(" " + RESERVED + name + ":" + amount));
    terms.append(terms(settings.labels())).append(settings.isClosed() ? " closed" : "");
    return dimensions + "allocations=" + allocations + terms;
  }

  /** The part of a pool's text that has its labels. Each term follows a space. */
  public static String terms(Map<String, String> labels) {
    StringBuilder terms = new StringBuilder();
    new TreeMap<>(labels).forEach((name, value) -> terms.append(" " + LABEL + name + ":" + value));
    return terms.toString();
  }

  public static Pool parse(Value text) {
    byte[] bytes = text.toBytes();
    List<PoolText> known = recent;
    for (PoolText parser : known) {
      Pool pool = parser.read(bytes);
      if (pool != null) {
        return pool;
      }
    }
    PoolText parser = new PoolText(text);
    recent = Stream.concat(Stream.of(parser), known.stream()).limit(RECENT_MAX).toList();
    return Objects.requireNonNull(parser.read(bytes), "the text of a pool");
  }

  /** Returns null if the pool has other dimensions. */
  private @Nullable Pool read(byte[] text) {
    long[] used = new long[names.length];
    long[] capacities = new long[names.length];
    long number = 0;
    int at = 0;
    for (int i = 0; i < leads.length; i++) {
      for (byte wanted : leads[i]) {
        if (at == text.length || text[at++] != wanted) {
          return null;
        }
      }
      for (number = 0; at < text.length && text[at] >= '0'; at++) {
        number = 10 * number + text[at] - '0';
      }
      if (i / 2 < names.length) {
        (i % 2 == 0 ? used : capacities)[i / 2] = number;
      }
    }
    if (at < text.length && text[at] == '/') {
      return null; // A further dimension has the name "allocations".
    }
    PoolShape shape =
        at == text.length
            ? new PoolShape(names, capacities, PoolShape.UNRESERVED, PoolShape.State.OPEN, Map.of())
            : shape(new String(text, at, text.length - at, StandardCharsets.US_ASCII), capacities);
    return new PoolState(shape, used, number);
  }

  /** Reads the terms after the count. They may correct the {@code capacities}. */
  private PoolShape shape(String terms, long[] capacities) {
    long[] reserved =
        terms.contains(" " + RESERVED) ? new long[names.length] : PoolShape.UNRESERVED;
    List<String> words = List.of(terms.split(" ", -1));
    Map<String, String> labels = new TreeMap<>();
    for (String term : words) {
      if (term.startsWith(LABEL)) {
        String[] parts = term.split(":", -1);
        labels.put(parts[1], parts[2]);
      } else if (term.startsWith(CAPACITY) || term.startsWith(RESERVED)) {
        String[] parts = term.split(":", -1);
        long[] numbers = term.startsWith(CAPACITY) ? capacities : reserved;
        numbers[Arrays.binarySearch(names, parts[1])] = Long.parseLong(parts[2]);
      }
    }
    var state = PoolShape.State.of(words.contains("closed"), words.contains("exclusive"));
    return new PoolShape(names, capacities, reserved, state, labels);
  }
}
