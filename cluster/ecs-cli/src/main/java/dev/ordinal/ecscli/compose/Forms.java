package dev.ordinal.ecscli.compose;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads values for which a Compose file allows several forms. */
final class Forms {
  private static final Pattern AMOUNT = Pattern.compile("(?i)(\\d+(?:\\.\\d+)?) ?([bkmg]?)b?");
  private static final int KIB_BITS = 10;

  /** The parts of a shell command line. */
  private static final Pattern PART =
      Pattern.compile(
          "\"(?<double>(?:[^\"\\\\]++|\\\\.)*)\"|'(?<single>[^']*)'"
              + "|\\\\(?<escaped>.)|(?<plain>[^\\s\"'\\\\]+)|(?<blank>\\s+)");

  private Forms() {}

  /** Reads a scalar as text; numbers and booleans too. */
  static String text(JsonNode node) {
    if (!node.isValueNode()) {
      throw new IllegalArgumentException("expected a text, not " + node);
    }
    return node.asString();
  }

  /** Reads a list; what is not one would otherwise be left out without a word. */
  static List<JsonNode> items(JsonNode node) {
    if (!node.isArray() && !node.isNull()) {
      throw new IllegalArgumentException("must be a list, as in [%s]".formatted(node));
    }
    return node.valueStream().toList();
  }

  /** Reads one text or a list of texts. */
  static List<String> list(JsonNode node) {
    return node.isArray()
        ? node.valueStream().map(Forms::text).toList()
        : node.isNull() || node.isMissingNode() ? List.of() : List.of(text(node));
  }

  /**
   * Reads a map, or a list of texts with {@code separator} between key and value. The value may be
   * missing.
   */
  static Map<String, Optional<String>> pairs(JsonNode node, char separator) {
    if (!node.isObject()) {
      return pairs(list(node), separator);
    }
    Map<String, Optional<String>> pairs = new LinkedHashMap<>();
    node.properties()
        .forEach(each ->
            pairs.put(
                each.getKey(),
                Optional.of(each.getValue()).filter(text -> !text.isNull()).map(Forms::text)));
    return pairs;
  }

  static Map<String, Optional<String>> pairs(List<String> lines, char separator) {
    Map<String, Optional<String>> pairs = new LinkedHashMap<>();
    for (String line : lines) {
      int end = line.indexOf(separator);
      if (end < 0) {
        pairs.put(line, Optional.empty());
      } else {
        pairs.put(line.substring(0, end), Optional.of(line.substring(end + 1)));
      }
    }
    return pairs;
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
      throw new IllegalArgumentException("a quote is not closed in " + line);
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

  /** Reads an amount of memory, in bytes or with a unit as in {@code 64m}. Returns MiB. */
  static int mib(JsonNode node) {
    Matcher amount = AMOUNT.matcher(text(node).strip());
    if (!amount.matches()) {
      throw new IllegalArgumentException("not an amount of memory, such as 64m: " + node);
    }
    int bits = "bkmg".indexOf(amount.group(2).toLowerCase(Locale.ROOT)) * KIB_BITS;
    return (int) (Double.parseDouble(amount.group(1)) * (1L << bits) / (1L << (2 * KIB_BITS)));
  }
}
