package dev.ordinal.ecscli.compose;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads values for which a Compose file allows several forms. */
final class Forms {
  private static final int BRIEF_MAX = 80;

  /** The parts of a shell command line. */
  private static final Pattern PART =
      Pattern.compile(
          "\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\"|'(?<single>[^']*)'"
              + "|\\\\(?<escaped>.)|(?<plain>[^\\s\"'\\\\]+)|(?<blank>\\s+)",
          Pattern.DOTALL);

  private Forms() {}

  /** The beginning of a value, for a message. */
  static String brief(Object value) {
    String text = value.toString();
    return text.length() <= BRIEF_MAX ? text : text.substring(0, BRIEF_MAX) + "...";
  }

  static IllegalArgumentException expected(String what, Object found) {
    String text = brief(found);
    return new IllegalArgumentException(
        "expected %s, not %s".formatted(what, text.isEmpty() ? "nothing" : text));
  }

  static boolean isAbsent(JsonNode node) {
    return node.isNull() || node.isMissingNode();
  }

  static String text(JsonNode node) {
    if (!node.isString()) {
      throw expected("a text", node);
    }
    return node.asString();
  }

  static boolean flag(JsonNode node) {
    return switch (text(node).toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on" -> true;
      case "false", "no", "n", "off" -> false;
      default -> throw expected("true or false", node);
    };
  }

  /** Reads a map. An absent one is empty. */
  static ObjectNode map(JsonNode node) {
    if (node instanceof ObjectNode map) {
      return map;
    } else if (isAbsent(node)) {
      return JsonNodeFactory.instance.objectNode();
    }
    throw expected("a map of keys and values", node);
  }

  /** Reads a list. An absent one is empty. */
  static List<JsonNode> items(JsonNode node) {
    if (!node.isArray() && !isAbsent(node)) {
      throw new IllegalArgumentException("must be a list, as in [%s]".formatted(brief(node)));
    }
    return node.valueStream().toList();
  }

  /** Reads one text or a list of texts. */
  static List<String> list(JsonNode node) {
    return node.isString() ? List.of(text(node)) : items(node).stream().map(Forms::text).toList();
  }

  /** Reads a map of texts, or a list of {@code KEY=VALUE}. Values may be missing. */
  static Map<String, Optional<String>> pairs(JsonNode node) {
    if (!node.isObject()) {
      return pairs(list(node));
    }
    Map<String, Optional<String>> pairs = new LinkedHashMap<>();
    node.forEachEntry((key, value) ->
        pairs.put(key, Optional.of(value).filter(text -> !text.isNull()).map(Forms::text)));
    return pairs;
  }

  static Map<String, Optional<String>> pairs(List<String> lines) {
    Map<String, Optional<String>> pairs = new LinkedHashMap<>();
    for (String line : lines) {
      int end = line.indexOf('=');
      if (end < 0) {
        pairs.put(line, Optional.empty());
      } else {
        pairs.put(line.substring(0, end), Optional.of(line.substring(end + 1)));
      }
    }
    return pairs;
  }

  /** As {@link #pairs}, with an empty text for a missing value. */
  static SortedMap<String, String> texts(JsonNode node) {
    SortedMap<String, String> texts = new TreeMap<>();
    pairs(node).forEach((key, text) -> texts.put(key, text.orElse("")));
    return texts;
  }

  /** Reads a command: a list, or a line that is split as a shell does. */
  static List<String> words(JsonNode node) {
    if (node.isArray()) {
      return list(node);
    }
    String line = text(node).strip();
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    Matcher part = PART.matcher(line);
    int end = 0;
    while (part.lookingAt()) {
      if (part.group("blank") == null) {
        word.append(unquoted(part));
      } else {
        words.add(word.toString());
        word.setLength(0);
      }
      end = part.end();
      part.region(end, line.length());
    }
    if (end < line.length()) {
      throw new IllegalArgumentException("a quote is not closed in " + brief(line));
    }
    if (!line.isEmpty()) {
      words.add(word.toString());
    }
    return words;
  }

  private static String unquoted(MatchResult part) {
    String quoted = part.group("double");
    return quoted != null
        ? quoted.replaceAll("\\\\([\"\\\\$`])", "$1")
        : Stream.of("single", "escaped", "plain")
            .flatMap(name -> Stream.ofNullable(part.group(name)))
            .collect(joining());
  }
}
