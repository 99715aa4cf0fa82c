package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.StoredValues;
import dev.ordinal.client.Value;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the JSON lines that {@code export} writes. */
public final class RowLines {
  /** The largest value, with every byte escaped as six characters of UTF-16, and its key. */
  private static final int LINE_BYTES_MAX = 13 << 20;

  /** Reading stops after this many, so that endless wrong input is refused. */
  private static final int INVALID_LINES_MAX = 100;

  private static final String EXAMPLE = "{\"key\": \"a\", \"value\": \"1\"}";

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private RowLines() {}

  /** What one line says. */
  public record Line(Key key, Content content) {
    /** Whether it is a pool, or has allocations. */
    public boolean usesPools() {
      return content instanceof Value value
          && (value.pool().isPresent() || !value.allocations().isEmpty());
    }

    /** The same line, with other names for the pools of its allocations. */
    public Line withPools(UnaryOperator<Key> rename) {
      if (!(content instanceof Value value) || value.allocations().isEmpty()) {
        return this;
      }
      List<Allocation> renamed =
          value.allocations().stream()
              .map(each -> new Allocation(rename.apply(each.pool()), each.amounts()))
              .toList();
      return new Line(key, StoredValues.holding(value, renamed));
    }
  }

  /** The message describes the first invalid line. */
  public static final class InvalidLines extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    private InvalidLines(List<String> problems) {
      super(problems.getFirst());
      this.problems = List.copyOf(problems);
    }

    /** One text for each invalid line, with its number. */
    public List<String> problems() {
      return problems;
    }
  }

  /**
   * Passes each valid line of {@code in} to {@code each}.
   *
   * @param name what to call the input in messages
   * @param rename maps the bytes of each key. Like {@code each}, it can reject a line with an
   *     {@link IllegalArgumentException}
   * @throws InvalidLines at the end, or when the rest cannot be read
   */
  public static void read(
      String name, InputStream in, UnaryOperator<byte[]> rename, Consumer<Line> each)
      throws IOException {
    TextLines lines = new TextLines(in, LINE_BYTES_MAX);
    List<String> problems = new ArrayList<>();
    Consumer<String> report =
        problem ->
            problems.add("%s line %d: %s".formatted(Printable.of(name), lines.number(), problem));
    for (String text = next(lines, report); text != null; text = next(lines, report)) {
      if (problems.size() == INVALID_LINES_MAX) {
        report.accept("the rest was not checked, because too many lines are invalid");
        break;
      }
      try {
        each.accept(line(parse(text), rename));
      } catch (IllegalArgumentException e) {
        report.accept(String.valueOf(e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      throw new InvalidLines(problems);
    }
  }

  /** The next line that is not blank; null at the end, or if the input is not lines of text. */
  private static @Nullable String next(TextLines lines, Consumer<String> report)
      throws IOException {
    try {
      String text = lines.next();
      while (text != null && text.isBlank()) {
        text = lines.next();
      }
      return text;
    } catch (IllegalArgumentException e) {
      report.accept(e.getMessage() + "; the rest was not checked");
      return null;
    }
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException e) {
      String where = e.getLocation() == null ? "" : " at column " + e.getLocation().getColumnNr();
      throw new IllegalArgumentException(
          "invalid JSON%s (%s); each line is one object, such as %s"
              .formatted(where, e.getOriginalMessage().split(" \\(|:", 2)[0], EXAMPLE),
          e);
    }
  }

  private static Line line(JsonNode line, UnaryOperator<byte[]> rename) {
    requireOnly(
        line, "a line", List.of("key", "value", "counter", "pool", "allocations", "modifiedAt"));
    if (!line.has("key") || Stream.of("value", "counter", "pool").filter(line::has).count() != 1) {
      throw new IllegalArgumentException(
          "a line needs a key, and one of value, counter and pool, as in " + EXAMPLE);
    }
    Key key = Key.of(rename.apply(bytes(line.get("key"), "the key")));
    if (GuardedWriter.isInternal(key)) {
      throw new IllegalArgumentException(
          "%s is a row of the access rules or of an election, and cannot be imported"
              .formatted(key));
    }
    Content content = content(line);
    if (ExpiringKeys.isLock(content)) {
      throw new IllegalArgumentException(
          "%s is a held lock, which would never be released; remove this line".formatted(key));
    }
    return new Line(key, content);
  }

  private static Content content(JsonNode line) {
    if (line.has("value")) {
      Value value = Value.of(bytes(line.get("value"), "the value"));
      return line.has("allocations")
          ? StoredValues.holding(value, allocations(line.get("allocations")))
          : value;
    }
    if (line.has("allocations")) {
      throw new IllegalArgumentException("only a line with a value can have allocations");
    }
    return line.has("pool") ? pool(line.get("pool")) : counter(line.get("counter"));
  }

  private static List<Allocation> allocations(JsonNode list) {
    if (!list.isArray() || list.size() > Demand.PER_ROW_MAX) {
      throw new IllegalArgumentException(
          "allocations must be a list of at most %d objects".formatted(Demand.PER_ROW_MAX));
    }
    return list.valueStream().map(RowLines::allocation).toList();
  }

  private static Allocation allocation(JsonNode node) {
    requireOnly(node, "an allocation", List.of("pool", "amounts"));
    return new Allocation(Key.of(bytes(node.path("pool"), "the pool")), amounts(node, "amounts"));
  }

  /** The store computes the use from the rows. The stated use only bounds an overcommitment. */
  private static Value pool(JsonNode pool) {
    requireOnly(
        pool, "a pool", List.of("capacity", "used", "allocations", "closed", "overcommitted"));
    Amounts capacity = amounts(pool, "capacity");
    Map<String, Long> used = (pool.has("used") ? amounts(pool, "used") : Amounts.NONE).toMap();
    if (!flag(pool, "overcommitted")) {
      used.replaceAll((dimension, amount) -> Math.min(amount, capacity.get(dimension)));
    }
    long allocations = pool.has("allocations") ? number(pool, "a pool", "allocations") : 0;
    return StoredValues.pool(capacity, Amounts.of(used), allocations, flag(pool, "closed"));
  }

  private static boolean flag(JsonNode pool, String field) {
    if (pool.has(field) && !pool.get(field).isBoolean()) {
      throw new IllegalArgumentException("a pool needs '%s' as true or false".formatted(field));
    }
    return pool.has(field) && pool.get(field).booleanValue();
  }

  private static Amounts amounts(JsonNode parent, String field) {
    JsonNode node = parent.path(field);
    if (!node.isObject()) {
      throw new IllegalArgumentException(
          "'%s' must be a JSON object, such as {\"cpu\": 500}".formatted(field));
    }
    Map<String, Long> amounts = new HashMap<>();
    node.propertyNames().forEach(name -> amounts.put(name, number(node, "'" + field + "'", name)));
    return Amounts.of(amounts);
  }

  private static byte[] bytes(JsonNode node, String what) {
    JsonNode text = node.isObject() && node.size() == 1 ? node.path("text") : node;
    try {
      if (text.isString()) {
        ByteBuffer bytes =
            StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text.stringValue()));
        byte[] encoded = new byte[bytes.remaining()];
        bytes.get(encoded);
        return encoded;
      }
      if (node.size() == 1 && node.path("base64").isString()) {
        return Base64.getDecoder().decode(node.get("base64").stringValue());
      }
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(what + " has half of a surrogate pair; use base64", e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(what + " is not valid Base64: " + e.getMessage(), e);
    }
    throw new IllegalArgumentException(
        what + " must be a string, {\"text\": \"...\"} or {\"base64\": \"...\"}");
  }

  private static Counter counter(JsonNode counter) {
    requireOnly(counter, "a counter", List.of("value", "low", "high"));
    return new Counter(
        number(counter, "a counter", "value"),
        number(counter, "a counter", "low"),
        number(counter, "a counter", "high"));
  }

  private static long number(JsonNode parent, String what, String field) {
    JsonNode number = parent.path(field);
    if (!number.isIntegralNumber() || !number.canConvertToLong()) {
      throw new IllegalArgumentException(
          "%s needs '%.63s' as a whole number of 64 bits".formatted(what, field));
    }
    return number.longValue();
  }

  private static void requireOnly(JsonNode node, String what, List<String> fields) {
    String known = String.join(", ", fields);
    if (!node.isObject()) {
      throw new IllegalArgumentException(
          "%s must be a JSON object; its fields are %s".formatted(what, known));
    }
    for (String field : node.propertyNames()) {
      if (!fields.contains(field)) {
        throw new IllegalArgumentException(
            "%s has no field '%.40s'; its fields are %s".formatted(what, field, known));
      }
    }
  }
}
