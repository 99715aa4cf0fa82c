package dev.ordinal.cli.undo;

import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.wire.PoolText;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.JsonInput;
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
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the JSON lines that {@code export} writes. */
public final class RowLines {
  /** The largest value, with every byte escaped as six characters, fits with its key. */
  private static final int LINE_CHARACTERS_MAX = 13 << 20;

  /** Reading stops after this many, so that endless wrong input is refused. */
  private static final int INVALID_LINES_MAX = 100;

  private static final String EXAMPLE = "{\"key\": \"a\", \"value\": \"1\"}";

  private RowLines() {}

  /**
   * What one line says.
   *
   * @param expires whether the key had a lease or a time to live
   * @param ttlMillis what was left of that, if the line has it
   */
  public record Line(Key key, Stored stored, boolean expires, OptionalLong ttlMillis) {
    /** Whether it is a pool, or has allocations. */
    public boolean usesPools() {
      return stored.pool() != null || !stored.allocations().isEmpty();
    }

    /** The same line, with other names for the pools of its allocations. */
    public Line withPools(UnaryOperator<Key> rename) {
      if (stored.allocations().isEmpty()) {
        return this;
      }
      List<Allocation> renamed =
          stored.allocations().stream()
              .map(each -> new Allocation(rename.apply(each.pool()), each.amounts(), each.kind()))
              .toList();
      return new Line(key, stored.holding(renamed), expires, ttlMillis);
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
    TextLines lines = new TextLines(in, LINE_CHARACTERS_MAX);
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
      return JsonInput.tree(text);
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
        line,
        "a line",
        List.of(
            "key",
            "value",
            "counter",
            "pool",
            "allocations",
            "expires",
            "ttlMillis",
            "modifiedAt"));
    if (line.has("modifiedAt")) {
      long _ = number(line, "a line", "modifiedAt");
    }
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
    Stored stored = stored(key, line);
    if (ExpiringKeys.isLock(stored.content())) {
      throw new IllegalArgumentException(
          "%s is a held lock, which would never be released; remove this line".formatted(key));
    }
    OptionalLong ttlMillis = ttlMillis(line);
    boolean expires = flag(line, "a line", "expires") || ttlMillis.isPresent();
    if (expires && !line.has("value")) {
      throw new IllegalArgumentException(
          "only a line with a value can have 'expires' or 'ttlMillis'");
    }
    if (!expires && KeyContent.reserves(KeyContent.permanent(stored))) {
      throw new IllegalArgumentException(
          "%s holds a reservation, which must end; add \"ttlMillis\" or \"expires\": true"
              .formatted(key));
    }
    return new Line(key, stored, expires, ttlMillis);
  }

  private static OptionalLong ttlMillis(JsonNode line) {
    if (!line.has("ttlMillis")) {
      return OptionalLong.empty();
    }
    long millis = number(line, "a line", "ttlMillis");
    if (millis < 1) {
      throw new IllegalArgumentException("'ttlMillis' must be at least 1, but is " + millis);
    }
    if (line.has("expires") && !flag(line, "a line", "expires")) {
      throw new IllegalArgumentException("a line with 'ttlMillis' cannot have \"expires\": false");
    }
    return OptionalLong.of(millis);
  }

  private static Stored stored(Key key, JsonNode line) {
    if (line.has("value")) {
      Stored value = Stored.of(Value.of(bytes(line.get("value"), "the value")));
      return line.has("allocations") ? value.holding(allocations(line.get("allocations"))) : value;
    }
    if (line.has("allocations")) {
      throw new IllegalArgumentException("only a line with a value can have allocations");
    }
    return line.has("pool") ? pool(key, line.get("pool")) : Stored.of(counter(line.get("counter")));
  }

  private static List<Allocation> allocations(JsonNode list) {
    if (!list.isArray() || list.size() > Demand.PER_ROW_MAX) {
      throw new IllegalArgumentException(
          "allocations must be a list of at most %d objects, but is %s"
              .formatted(Demand.PER_ROW_MAX, JsonInput.shown(list)));
    }
    return list.valueStream().map(RowLines::allocation).toList();
  }

  private static Allocation allocation(JsonNode node) {
    requireOnly(node, "an allocation", List.of("pool", "amounts", "kind"));
    Key pool = Key.of(bytes(node.path("pool"), "the pool"));
    Allocation.Kind kind = node.has("kind") ? kind(node.get("kind")) : Allocation.Kind.ORDINARY;
    boolean isName = kind == Allocation.Kind.NAME;
    Amounts amounts = isName ? amountsIfAny(node, "amounts") : amounts(node, "amounts");
    if (isName && !amounts.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "the name %s cannot have amounts, but has %s".formatted(pool, amounts));
    }
    Allocation allocation = new Allocation(pool, amounts, kind);
    Demand _ = allocation.demand(); // It refuses a reservation without amounts.
    return allocation;
  }

  private static Allocation.Kind kind(JsonNode kind) {
    return Stream.of(Allocation.Kind.values())
        .filter(each -> kind.isString() && kind.stringValue().equals(Shown.field(each)))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'kind' must be \"reservation\" or \"name\", but is " + JsonInput.shown(kind)));
  }

  /** The store computes the use from the rows. The stated use only bounds an overcommitment. */
  private static Stored pool(Key key, JsonNode pool) {
    requireOnly(
        pool,
        "a pool",
        List.of(
            "capacity",
            "used",
            "reserved",
            "labels",
            "allocations",
            "closed",
            "overcommitted",
            "exclusive"));
    Amounts capacity = amounts(pool, "capacity");
    Amounts used = amountsIfAny(pool, "used");
    Amounts reserved = amountsIfAny(pool, "reserved");
    if (!used.covers(reserved)) {
      throw new IllegalArgumentException(
          "'used' must include 'reserved', which is %s, but is '%s'".formatted(reserved, used));
    }
    Map<String, Long> use = used.toMap();
    if (!flag(pool, "a pool", "overcommitted")) {
      use.replaceAll((name, amount) ->
          Math.min(amount - reserved.get(name), capacity.get(name)) + reserved.get(name));
    }
    long allocations = pool.has("allocations") ? number(pool, "a pool", "allocations") : 0;
    if (allocations < 0) {
      throw new IllegalArgumentException(
          "a pool needs 'allocations' as 0 or more, but it is " + allocations);
    }
    var settings = new PoolText.Settings(labels(key, pool), flag(pool, "a pool", "closed"));
    if (!flag(pool, "a pool", "exclusive")) {
      return Stored.ofPool(
          PoolText.write(capacity, Amounts.of(use), reserved, allocations, settings));
    }
    if (!capacity.equals(Amounts.NONE) || !used.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "a pool with 'exclusive' is a name, so its 'capacity' and 'used' must be {}");
    }
    if (!settings.labels().isEmpty()) {
      throw new IllegalArgumentException(
          "a pool with 'exclusive' is a name, which has no 'labels'");
    }
    return Stored.ofPool(PoolText.NAME);
  }

  private static Map<String, String> labels(Key key, JsonNode pool) {
    JsonNode node = pool.path("labels");
    if (pool.has("labels")
        && !(node.isObject() && node.valueStream().allMatch(JsonNode::isString))) {
      throw new IllegalArgumentException(
          "'labels' must be a JSON object of strings, such as {\"zone\": \"a\"}, but is "
              + JsonInput.shown(node));
    }
    Map<String, String> labels = new HashMap<>();
    node.propertyNames().forEach(name -> labels.put(name, node.get(name).stringValue()));
    Operation _ = Operation.labelPool(key, labels); // It refuses invalid names and values.
    return labels;
  }

  private static boolean flag(JsonNode parent, String what, String field) {
    JsonNode flag = parent.path(field);
    if (parent.has(field) && !flag.isBoolean()) {
      throw new IllegalArgumentException(
          "%s needs '%s' as true or false, but it is %s"
              .formatted(what, field, JsonInput.shown(flag)));
    }
    return flag.isBoolean() && flag.booleanValue();
  }

  private static Amounts amountsIfAny(JsonNode parent, String field) {
    return parent.has(field) ? amounts(parent, field) : Amounts.NONE;
  }

  private static Amounts amounts(JsonNode parent, String field) {
    JsonNode node = parent.path(field);
    if (!node.isObject()) {
      throw new IllegalArgumentException(
          "'%s' must be a JSON object, such as {\"cpu\": 500}, but is %s"
              .formatted(field, JsonInput.shown(node)));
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
        what
            + " must be a string, {\"text\": \"...\"} or {\"base64\": \"...\"}, but is "
            + JsonInput.shown(node));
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
          "%s needs '%.63s' as a whole number of 64 bits, but it is %s"
              .formatted(what, field, JsonInput.shown(number)));
    }
    return number.longValue();
  }

  private static void requireOnly(JsonNode node, String what, List<String> fields) {
    String known = String.join(", ", fields);
    if (!node.isObject()) {
      throw new IllegalArgumentException(
          "%s must be a JSON object, but is %s; its fields are %s"
              .formatted(what, JsonInput.shown(node), known));
    }
    for (String field : node.propertyNames()) {
      if (!fields.contains(field)) {
        throw new IllegalArgumentException(
            "%s has no field '%.40s'; its fields are %s".formatted(what, field, known));
      }
    }
  }
}
