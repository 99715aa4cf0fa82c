package dev.ordinal.console.view;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a key holds, without secrets and cut to a length.
 *
 * @param text for a counter, its value; numbers are text because JavaScript rounds large ones
 * @param bytes the size of the whole value
 * @param hides whether some of it is hidden, because it may be a secret
 * @param bounds null unless the form is {@code COUNTER}
 * @param pool null unless the form is {@code POOL}
 */
public record ShownContent(
    Form form,
    String text,
    int bytes,
    boolean cut,
    boolean hides,
    @Nullable Bounds bounds,
    @Nullable ShownPool pool,
    List<ShownAllocation> allocations) {
  /** The length for a line of a table. */
  public static final int BRIEF = 160;

  /** The length for a page about one key. */
  public static final int WHOLE = 32_768;

  /** How a page presents the text. */
  public enum Form {
    TEXT,
    JSON,
    COUNTER,
    POOL,
    HIDDEN
  }

  /** The least and the greatest value that a counter may have. */
  public record Bounds(String low, String high) {}

  public static ShownContent of(Row row, int lengthMax) {
    return switch (row.content()) {
      case Counter(long value, long low, long high) -> {
        Bounds bounds = new Bounds(Long.toString(low), Long.toString(high));
        yield new ShownContent(
            Form.COUNTER, Long.toString(value), 0, false, false, bounds, null, List.of());
      }
      case Value value when row.isPool() ->
          new ShownContent(
              Form.POOL, "", value.size(), false, false, null, ShownPool.of(row.pool()), List.of());
      case Value value ->
          Document.of(row.key(), value)
              .map(json ->
                  cut(Form.JSON, written(json.shown(), lengthMax), json.hides(), row, lengthMax))
              .orElseGet(() -> plain(row, lengthMax));
    };
  }

  /** Indenting can make a deep document hundreds of times as long, so a large one stays compact. */
  private static String written(JsonNode document, int lengthMax) {
    String compact = document.toString();
    if (lengthMax <= BRIEF || compact.length() > lengthMax) {
      return compact;
    }
    String indented = document.toPrettyString();
    return indented.length() <= lengthMax ? indented : compact;
  }

  private static ShownContent plain(Row row, int lengthMax) {
    byte[] bytes = row.value().toBytes();
    return Redaction.hidesText(row.key(), bytes)
        ? cut(Form.HIDDEN, Redaction.HIDDEN, true, row, lengthMax)
        : cut(Form.TEXT, ValueText.of(bytes, 0, lengthMax), false, row, lengthMax);
  }

  private static ShownContent cut(Form form, String text, boolean hides, Row row, int lengthMax) {
    int bytes = row.value().size();
    return new ShownContent(
        form,
        text.substring(0, Math.min(text.length(), lengthMax)),
        bytes,
        text.length() > lengthMax || (form == Form.TEXT && bytes > lengthMax),
        hides,
        null,
        null,
        ShownAllocation.of(row));
  }
}
