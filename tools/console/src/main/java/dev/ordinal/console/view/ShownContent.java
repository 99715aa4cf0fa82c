package dev.ordinal.console.view;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.common.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a key holds, without secrets and cut to a length.
 *
 * @param text for a counter, its value; numbers are text because JavaScript rounds large ones
 * @param bytes the size of the whole value
 * @param pool null unless the form is {@code POOL}
 */
public record ShownContent(
    Form form,
    String text,
    int bytes,
    boolean cut,
    @Nullable String low,
    @Nullable String high,
    @Nullable ShownPool pool,
    List<ShownAllocation> allocations) {
  /** The length for a line of a table. */
  public static final int BRIEF = 160;

  /** The length for a page about one key. */
  public static final int WHOLE = 32_768;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** How a page presents the text. */
  public enum Form {
    TEXT,
    JSON,
    COUNTER,
    POOL,
    HIDDEN
  }

  /** A resource pool. */
  public record ShownPool(
      List<Dimension> dimensions, long allocations, boolean closed, boolean overcommitted) {
    public static ShownPool of(Pool pool) {
      List<Dimension> all =
          pool.dimensions().stream()
              .map(name ->
                  new Dimension(
                      name,
                      Long.toString(pool.used().get(name)),
                      Long.toString(pool.capacity().get(name))))
              .toList();
      return new ShownPool(all, pool.allocations(), pool.isClosed(), pool.isOvercommitted());
    }
  }

  /** One dimension of a pool. */
  public record Dimension(String name, String used, String capacity) {}

  /** What a row holds of a pool. */
  public record ShownAllocation(String pool, String amounts) {
    static List<ShownAllocation> of(Row row) {
      return row.allocations().stream()
          .map(each -> new ShownAllocation(KeyNames.of(each.pool()), each.amounts().toString()))
          .toList();
    }
  }

  public static ShownContent of(Row row, int lengthMax) {
    return switch (row.content()) {
      case Counter(long value, long low, long high) ->
          new ShownContent(
              Form.COUNTER,
              Long.toString(value),
              0,
              false,
              Long.toString(low),
              Long.toString(high),
              null,
              List.of());
      case Value value when row.isPool() ->
          new ShownContent(
              Form.POOL,
              row.pool().toString(),
              value.size(),
              false,
              null,
              null,
              ShownPool.of(row.pool()),
              List.of());
      case Value value ->
          document(row.key(), value)
              .map(json -> cut(Form.JSON, written(json, lengthMax), row, lengthMax))
              .orElseGet(() -> plain(row, lengthMax));
    };
  }

  /** Indenting can make a deep document hundreds of times as long, so a large one stays compact. */
  private static String written(JsonNode document, int lengthMax) {
    String compact = document.toString();
    return lengthMax > BRIEF && compact.length() <= lengthMax ? document.toPrettyString() : compact;
  }

  /** Text has no fields that could be hidden one by one, so one secret hides all of it. */
  private static ShownContent plain(Row row, int lengthMax) {
    byte[] bytes = row.value().toBytes();
    if (Redaction.hidesAll(row.key())
        || Redaction.hasSecret(new String(bytes, StandardCharsets.ISO_8859_1))) {
      return cut(Form.HIDDEN, Redaction.HIDDEN, row, lengthMax);
    }
    String text = Printable.of(Arrays.copyOf(bytes, Math.min(bytes.length, lengthMax)));
    boolean isCut = text.length() > lengthMax || bytes.length > lengthMax;
    return new ShownContent(
        Form.TEXT,
        text.substring(0, Math.min(text.length(), lengthMax)),
        bytes.length,
        isCut,
        null,
        null,
        null,
        ShownAllocation.of(row));
  }

  private static ShownContent cut(Form form, String text, Row row, int lengthMax) {
    boolean isCut = text.length() > lengthMax;
    return new ShownContent(
        form,
        isCut ? text.substring(0, lengthMax) : text,
        row.value().size(),
        isCut,
        null,
        null,
        null,
        ShownAllocation.of(row));
  }

  /** The value as a JSON object or array without its secrets; empty if it is neither, or hidden. */
  static Optional<JsonNode> document(Key key, Value value) {
    if (Redaction.hidesAll(key)) {
      return Optional.empty();
    }
    try {
      JsonNode document = JSON.readTree(value.toBytes());
      Redaction.hideIn(document);
      return Optional.of(document).filter(JsonNode::isContainer);
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }
}
