package dev.ordinal.ecscli.compose;

import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces variables: {@code $NAME}, <code>${NAME}</code>, and with a default <code>
 * ${NAME-text}</code> (if it is not set) or <code>${NAME:-text}</code> (nor empty). With {@code ?}
 * instead of {@code -}, the text says why it is needed; with {@code +}, it replaces what is set.
 * {@code $$} is a dollar. One that is not set is empty, as in Docker Compose.
 */
record Variables(SortedMap<String, String> values) {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\$(?:(?<dollar>\\$)|(?<plain>[A-Za-z_]\\w*)"
              + "|\\{(?<name>[A-Za-z_]\\w*)(?:(?<when>:?[-?+])(?<other>[^${}]*))?}"
              + "|(?<unknown>\\{[^}]*}?))");

  /** Replaces variables in all texts of a tree, but not in keys; returns the result. */
  JsonNode in(JsonNode node) {
    return switch (node) {
      case ObjectNode object -> {
        object.properties().forEach(each -> each.setValue(in(each.getValue())));
        yield object;
      }
      case ArrayNode array -> array.arrayNode().addAll(array.valueStream().map(this::in).toList());
      default -> node.isString() ? JsonNodeFactory.instance.stringNode(in(node.asString())) : node;
    };
  }

  private String in(String text) {
    return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found)));
  }

  private String value(MatchResult found) {
    if (found.group("dollar") != null) {
      return "$";
    }
    if (found.group("unknown") != null) {
      throw new IllegalArgumentException(
          "expected ${NAME}, with a text after -, ? or + if need be, not " + found.group());
    }
    String plain = found.group("plain");
    String name = plain == null ? found.group("name") : plain;
    String value = values.getOrDefault(name, "");
    String when = found.group("when");
    if (when == null) {
      return value;
    }
    boolean isSet = when.startsWith(":") ? !value.isEmpty() : values.containsKey(name);
    String other = found.group("other");
    if (when.endsWith("?") && !isSet) {
      throw new IllegalArgumentException("the variable %s is needed: %s".formatted(name, other));
    }
    if (when.endsWith("+")) {
      return isSet ? other : "";
    }
    return isSet ? value : other;
  }
}
