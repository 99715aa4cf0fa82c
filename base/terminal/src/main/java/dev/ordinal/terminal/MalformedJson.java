package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Explains a JSON error in terms of the file: the place, the problem and what is allowed. */
final class MalformedJson {
  private MalformedJson() {}

  static String explain(JacksonException malformed, JsonParser parser) {
    return what(malformed, parser) + place(malformed.getLocation());
  }

  private static String what(JacksonException malformed, JsonParser parser) {
    String path = path(malformed.getPath());
    return switch (malformed) {
      case UnrecognizedPropertyException unknown ->
          "there is no field %s; allowed here: %s".formatted(path, known(unknown));
      case MismatchedInputException _ when path.isEmpty() ->
          "the file must hold one JSON object, and nothing after it";
      case MismatchedInputException _ when parser.hasToken(JsonToken.END_OBJECT) ->
          "the field %s is missing".formatted(path);
      case MismatchedInputException mismatch ->
          "%s must be %s, but is %s"
              .formatted(path, wanted(mismatch.getTargetType()), JsonInput.shown(parser));
      case InputCoercionException _ ->
          "%s must be a smaller whole number, but is %s".formatted(path, JsonInput.shown(parser));
      case ValueInstantiationException refused when refused.getCause() != null ->
          "%s: %s".formatted(path, refused.getCause().getMessage());
      // What follows is advice for programmers.
      default -> malformed.getOriginalMessage().replaceFirst(": enable .*", "");
    };
  }

  /** {@code groups[0].operations[1].add}. */
  private static String path(List<JacksonException.Reference> references) {
    StringBuilder path = new StringBuilder();
    for (JacksonException.Reference reference : references) {
      if (reference.getPropertyName() == null) {
        path.append('[').append(reference.getIndex()).append(']');
      } else {
        path.append(path.isEmpty() ? "" : ".").append(Printable.of(reference.getPropertyName()));
      }
    }
    return path.toString();
  }

  private static String known(UnrecognizedPropertyException unknown) {
    Collection<Object> known = unknown.getKnownPropertyIds();
    return known.stream().map(Object::toString).sorted().collect(Collectors.joining(", "));
  }

  private static String wanted(@Nullable Class<?> type) {
    if (type == null) {
      return "something else";
    }
    if (type.isEnum()) {
      return "one of "
          + Arrays.stream(type.getEnumConstants())
              .map(Object::toString)
              .collect(Collectors.joining(", "));
    }
    if (type == String.class) {
      return "a text";
    }
    if (type == Boolean.class || type == boolean.class) {
      return "true or false";
    }
    if (type.isPrimitive() || Number.class.isAssignableFrom(type)) {
      return "a whole number";
    }
    if (Collection.class.isAssignableFrom(type)) {
      return "a list: [...]";
    }
    return "an object: {...}";
  }

  private static String place(@Nullable TokenStreamLocation location) {
    return location == null || location.getLineNr() < 1
        ? ""
        : " (line %d, column %d)".formatted(location.getLineNr(), location.getColumnNr());
  }
}
