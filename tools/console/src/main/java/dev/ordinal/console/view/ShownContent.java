package dev.ordinal.console.view;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Printable;
import dev.ordinal.client.Value;
import java.util.Arrays;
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
 */
public record ShownContent(
    Form form, String text, int bytes, boolean cut, @Nullable String low, @Nullable String high) {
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
    HIDDEN
  }

  public static ShownContent of(Key key, Content content, int lengthMax) {
    return switch (content) {
      case Counter(long value, long low, long high) ->
          new ShownContent(
              Form.COUNTER,
              Long.toString(value),
              0,
              false,
              Long.toString(low),
              Long.toString(high));
      case Value value when Redaction.hidesAll(key) ->
          cut(Form.HIDDEN, Redaction.HIDDEN, value, lengthMax);
      case Value value ->
          document(value)
              .map(json ->
                  cut(
                      Form.JSON,
                      lengthMax > BRIEF ? json.toPrettyString() : json.toString(),
                      value,
                      lengthMax))
              .orElseGet(() -> plain(value, lengthMax));
    };
  }

  /** Text has no fields that could be hidden one by one, so a secret's name hides all of it. */
  private static ShownContent plain(Value value, int lengthMax) {
    byte[] shown = Arrays.copyOf(value.toBytes(), Math.min(value.size(), lengthMax + 1));
    String text = Printable.of(shown);
    return Redaction.isSecret(text)
        ? cut(Form.HIDDEN, Redaction.HIDDEN, value, lengthMax)
        : new ShownContent(
            Form.TEXT,
            text.substring(0, Math.min(text.length(), lengthMax)),
            value.size(),
            text.length() > lengthMax || shown.length < value.size(),
            null,
            null);
  }

  private static ShownContent cut(Form form, String text, Value value, int lengthMax) {
    boolean isCut = text.length() > lengthMax;
    return new ShownContent(
        form, isCut ? text.substring(0, lengthMax) : text, value.size(), isCut, null, null);
  }

  /** The value as a JSON object or array without its secrets; empty if it is neither. */
  static Optional<JsonNode> document(Value value) {
    try {
      JsonNode document = JSON.readTree(value.toBytes());
      Redaction.hideIn(document);
      return Optional.of(document).filter(JsonNode::isContainer);
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }
}
