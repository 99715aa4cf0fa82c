package dev.ordinal.ecscli.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Replaces variables in texts: {@code $NAME}, <code>${NAME}</code>, and <code>${NAME-text}</code>
 * with a default for a variable that is not set. With {@code ?} in place of {@code -}, the text is
 * an error message; with {@code +}, it replaces a value that is set. A colon before the sign treats
 * an empty value as not set. The text can hold further variables. {@code $$} is a dollar sign.
 */
final class Interpolation {
  private static final int DEPTH_MAX = 32;

  /** A few variables that repeat each other can expand to more than fits into memory. */
  private static final int CHARACTERS_MAX = 16_000_000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern BRACED =
      Pattern.compile(
          "(?<name>[A-Za-z_]\\w*+)(?:(?<colon>:)?(?<sign>[-?+])(?<text>.*))?", Pattern.DOTALL);

  /** Finds the value of a variable. */
  interface Lookup {
    Optional<String> get(String name);

    static Lookup of(Map<String, String> values) {
      return name -> Optional.ofNullable(values.get(name));
    }

    default Lookup or(Lookup other) {
      return name -> get(name).or(() -> other.get(name));
    }
  }

  /** The variables for one text, and what to do with the name of one that is not set. */
  private record Scope(Lookup values, Consumer<String> whenUnset) {}

  private final Set<String> unset = new TreeSet<>();
  private final Set<String> shortened = new TreeSet<>();
  private long characters;

  /** Says where variables were replaced by nothing, because they are not set. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (!unset.isEmpty()) {
      notes.add("these variables are not set, and are empty: " + String.join(", ", unset));
    }
    if (!shortened.isEmpty()) {
      notes.add(
          "a $ names a variable that is not set in the value of %s; single quotes keep a $"
              .formatted(String.join(", ", shortened)));
    }
    return notes;
  }

  /** A copy of {@code node} with the variables in its texts replaced. Keys stay as they are. */
  JsonNode in(JsonNode node, Lookup values) {
    return switch (node) {
      case ObjectNode map -> {
        ObjectNode copy = map.objectNode();
        map.forEachEntry((key, value) -> copy.set(key, Place.at(key, () -> in(value, values))));
        yield copy;
      }
      case ArrayNode list ->
          list.arrayNode().addAll(list.valueStream().map(item -> in(item, values)).toList());
      default -> node.isString() ? StringNode.valueOf(in(node.asString(), values)) : node;
    };
  }

  String in(String text, Lookup values) {
    return in(text, new Scope(values, unset::add), 0);
  }

  /**
   * The same for a value that may be a password with a dollar sign. The notes name {@code place},
   * because the variable's name would be a part of the password.
   */
  String inSecret(String place, String text, Lookup values) {
    return in(text, new Scope(values, _ -> shortened.add(place)), 0);
  }

  private String in(String text, Scope scope, int depth) {
    if (depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "variables can be nested %d deep, these are deeper".formatted(DEPTH_MAX));
    }
    StringBuilder result = new StringBuilder();
    Matcher name = NAME.matcher(text);
    int next = 0;
    for (int at = text.indexOf('$'); at >= 0; at = text.indexOf('$', next)) {
      result.append(text, next, at);
      if (text.startsWith("${", at)) {
        next = closingBrace(text, at) + 1;
        result.append(counted(braced(text.substring(at + 2, next - 1), scope, depth)));
      } else if (name.region(at + 1, text.length()).lookingAt()) {
        next = name.end();
        result.append(counted(value(name.group(), scope)));
      } else {
        next = at + (text.startsWith("$$", at) ? 2 : 1);
        result.append('$');
      }
    }
    return result.append(text, next, text.length()).toString();
  }

  private String counted(String value) {
    characters += value.length();
    if (characters > CHARACTERS_MAX) {
      throw new IllegalArgumentException(
          "the variables of a project expand to at most %d characters".formatted(CHARACTERS_MAX));
    }
    return value;
  }

  private static int closingBrace(String text, int dollar) {
    int open = 0;
    for (int at = dollar + 1; at < text.length(); at++) {
      if (text.charAt(at) == '{') {
        open++;
      } else if (text.charAt(at) == '}' && --open == 0) {
        return at;
      }
    }
    throw new IllegalArgumentException("a ${ is not closed; write $$ for a dollar sign");
  }

  private static String value(String name, Scope scope) {
    Optional<String> value = scope.values().get(name);
    if (value.isEmpty()) {
      scope.whenUnset().accept(name);
    }
    return value.orElse("");
  }

  private String braced(String inside, Scope scope, int depth) {
    Matcher parts = BRACED.matcher(inside);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected ${NAME} or ${NAME:-default} after ${; write $$ for a dollar sign");
    }
    String name = parts.group("name");
    if (parts.group("sign") == null) {
      return value(name, scope);
    }
    Optional<String> value =
        scope.values().get(name).filter(set -> parts.group("colon") == null || !set.isEmpty());
    Supplier<String> text = () -> in(parts.group("text"), scope, depth + 1);
    return switch (parts.group("sign")) {
      case "-" -> value.orElseGet(text);
      case "+" -> value.isPresent() ? text.get() : "";
      default -> value.orElseThrow(() -> missing(name, text.get()));
    };
  }

  private static IllegalArgumentException missing(String name, String why) {
    return new IllegalArgumentException(
        "the variable %s is needed: %s"
            .formatted(name, why.isEmpty() ? "set it in the environment or in .env" : why));
  }
}
