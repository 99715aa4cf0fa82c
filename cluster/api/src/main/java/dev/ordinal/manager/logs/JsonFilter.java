package dev.ordinal.manager.logs;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses a filter pattern for messages in JSON, such as <code>{ $.status >= 500 }</code>. */
final class JsonFilter {
  private static final int DEPTH_MAX = 32;
  private static final String WORD_ENDS = "=!<>(){}&|";
  private static final Pattern SELECTOR =
      Pattern.compile("\\$(\\.[^.\\[\\]]+|\\[(\\d{1,9}|\\*)])+");
  private static final Pattern STEP = Pattern.compile("\\.([^.\\[\\]]+)|\\[(\\d+|\\*)]");
  private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?");

  private final PatternScanner text;

  JsonFilter(String pattern) {
    this.text = new PatternScanner(pattern);
  }

  /** A message that is no JSON never matches. */
  Predicate<String> parse() {
    text.expect("{");
    Predicate<JsonNode> condition = either(0);
    text.expect("}");
    if (!text.isAtEnd()) {
      throw text.invalid("the end is expected");
    }
    return message -> read(message).filter(condition).isPresent();
  }

  private static Optional<JsonNode> read(String message) {
    int start = message.indexOf('{');
    try {
      return start < 0
          ? Optional.empty()
          : Optional.of(JsonMapper.shared().readTree(message.substring(start)));
    } catch (JacksonException noJson) {
      return Optional.empty();
    }
  }

  private Predicate<JsonNode> either(int depth) {
    Predicate<JsonNode> condition = both(depth);
    while (text.take("||")) {
      condition = condition.or(both(depth));
    }
    return condition;
  }

  private Predicate<JsonNode> both(int depth) {
    Predicate<JsonNode> condition = single(depth);
    while (text.take("&&")) {
      condition = condition.and(single(depth));
    }
    return condition;
  }

  private Predicate<JsonNode> single(int depth) {
    if (depth > DEPTH_MAX) {
      throw text.invalid("parentheses are nested too deeply");
    } else if (text.take("(")) {
      Predicate<JsonNode> inner = either(depth + 1);
      text.expect(")");
      return inner;
    }
    Function<JsonNode, Stream<JsonNode>> selector = selector(text.word(WORD_ENDS));
    if (text.take("NOT")) {
      text.expect("EXISTS");
      return message -> selector.apply(message).findAny().isEmpty();
    }
    Predicate<JsonNode> test = test();
    return message -> selector.apply(message).anyMatch(test);
  }

  private Function<JsonNode, Stream<JsonNode>> selector(String path) {
    if (!SELECTOR.matcher(path).matches()) {
      throw text.invalid("a selector such as $.user.ids[0] is expected, not " + path);
    }
    Function<JsonNode, Stream<JsonNode>> selector = Stream::of;
    for (Matcher steps = STEP.matcher(path); steps.find(); ) {
      String name = steps.group(1);
      String index = steps.group(2);
      selector = selector.andThen(nodes -> nodes.flatMap(node -> step(node, name, index)));
    }
    return selector;
  }

  private static Stream<JsonNode> step(
      JsonNode node, @Nullable String name, @Nullable String index) {
    if ("*".equals(name) || "*".equals(index)) {
      return node.valueStream();
    }
    return Stream.ofNullable(index == null ? node.get(name) : node.get(Integer.parseInt(index)));
  }

  private Predicate<JsonNode> test() {
    if (text.take("IS")) {
      return switch (text.word(WORD_ENDS)) {
        case "NULL" -> JsonNode::isNull;
        case "TRUE" -> node -> node.isBoolean() && node.booleanValue();
        case "FALSE" -> node -> node.isBoolean() && !node.booleanValue();
        default -> throw text.invalid("NULL, TRUE or FALSE is expected");
      };
    } else if (text.take("!=")) {
      return equality().negate().and(JsonNode::isValueNode);
    } else if (text.take("<=")) {
      return comparison(text.word(WORD_ENDS), order -> order <= 0);
    } else if (text.take(">=")) {
      return comparison(text.word(WORD_ENDS), order -> order >= 0);
    } else if (text.take("<")) {
      return comparison(text.word(WORD_ENDS), order -> order < 0);
    } else if (text.take(">")) {
      return comparison(text.word(WORD_ENDS), order -> order > 0);
    }
    text.expect("=");
    return equality();
  }

  private Predicate<JsonNode> equality() {
    if (text.take("%")) {
      return ofText(FilterPattern.regex(text));
    } else if (text.take("\"")) {
      return ofText(wildcard(text.quoted()));
    }
    String word = text.word(WORD_ENDS);
    return NUMBER.matcher(word).matches()
        ? comparison(word, order -> order == 0)
        : ofText(wildcard(word));
  }

  private static Predicate<JsonNode> ofText(Predicate<String> test) {
    return node -> node.isValueNode() && test.test(node.asString(""));
  }

  /** An asterisk stands for any text. */
  private static Predicate<String> wildcard(String value) {
    String expression =
        Stream.of(value.split("\\*", -1))
            .map(com.google.re2j.Pattern::quote)
            .collect(Collectors.joining(".*", "(?s)", ""));
    return com.google.re2j.Pattern.compile(expression)::matches;
  }

  private Predicate<JsonNode> comparison(String number, IntPredicate order) {
    if (!NUMBER.matcher(number).matches()) {
      throw text.invalid("a number is expected, not " + number);
    }
    BigDecimal bound = new BigDecimal(number);
    return node -> {
      String value = node.isValueNode() ? node.asString("") : "";
      return NUMBER.matcher(value).matches() && order.test(new BigDecimal(value).compareTo(bound));
    };
  }
}
