package dev.ordinal.batch;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;

/** Reads a field of a job that may be a number or a string. A number stays as it was written. */
final class NumberOrText extends ValueDeserializer<String> {
  @Override
  public String deserialize(JsonParser parser, DeserializationContext context) {
    return parser.hasToken(JsonToken.VALUE_STRING) || parser.currentToken().isNumeric()
        ? parser.getString()
        : context.reportInputMismatch(String.class, "neither a number nor a string");
  }
}
