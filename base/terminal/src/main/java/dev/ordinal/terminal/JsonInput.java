package dev.ordinal.terminal;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordinal.common.Printable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * Reads the JSON that people give to commands. No value is converted to another type, and no field
 * is ignored or repeated.
 */
public final class JsonInput {
  private static final int SHOWN_LENGTH_MAX = 40;

  private static final JsonMapper TREES = strict().build();

  /** People write these files by hand, so they may have comments and trailing commas. */
  private static final JsonMapper FILES =
      strict()
          .addModule(new SimpleModule().setDeserializerModifier(new NullRefusal()))
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  private JsonInput() {}

  /** The rules for all input. With these alone, a null field counts as absent. */
  public static JsonMapper.Builder strict() {
    return JsonMapper.builder()
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .changeDefaultNullHandling(_ -> JsonSetter.Value.forContentNulls(Nulls.FAIL))
        .withCoercionConfigDefaults(config -> {
          for (CoercionInputShape shape : CoercionInputShape.values()) {
            config.setCoercion(shape, CoercionAction.Fail);
          }
        })
        .withCoercionConfig(
            LogicalType.Float,
            config -> config.setCoercion(CoercionInputShape.Integer, CoercionAction.TryConvert));
  }

  /**
   * Reads a file that holds one object, and no null.
   *
   * @throws IllegalArgumentException that names the field, its value and what is expected
   */
  public static <T> T read(String text, Class<T> type) {
    try (JsonParser parser = FILES.createParser(text)) {
      try {
        return FILES.readValue(parser, type);
      } catch (JacksonException malformed) {
        throw new IllegalArgumentException(MalformedJson.explain(malformed, parser), malformed);
      }
    }
  }

  /** Reads one value, whose types the caller checks. Throws {@link JacksonException}. */
  public static JsonNode tree(String text) {
    return TREES.readTree(text);
  }

  /** The value at which {@code parser} has stopped, for a message. */
  public static String shown(JsonParser parser) {
    JsonToken token = parser.currentToken();
    return switch (token) {
      case null -> "nothing";
      case START_ARRAY, END_ARRAY -> "a list";
      case START_OBJECT, END_OBJECT, PROPERTY_NAME -> "an object";
      case VALUE_STRING -> '"' + shortened(parser.getString()) + '"';
      default -> shortened(parser.getString());
    };
  }

  /** A value for a message. */
  public static String shown(JsonNode value) {
    return value.isMissingNode() ? "nothing" : shortened(value.toString());
  }

  private static String shortened(String text) {
    return Printable.line(
        text.length() <= SHOWN_LENGTH_MAX ? text : text.substring(0, SHOWN_LENGTH_MAX) + "...");
  }
}
