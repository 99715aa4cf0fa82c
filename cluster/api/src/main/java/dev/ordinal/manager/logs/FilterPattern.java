package dev.ordinal.manager.logs;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.ordinal.manager.model.EcsException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The filter patterns of CloudWatch Logs: terms, {@code "phrases"}, {@code ?optional} and {@code
 * -excluded} ones, {@code %regular expressions%}, and {@code { conditions on JSON }}.
 */
public final class FilterPattern {
  private static final int LENGTH_MAX = 1_024;

  private FilterPattern() {}

  /**
   * Returns the test for messages.
   *
   * @throws EcsException if the pattern is not valid or not supported
   */
  public static Predicate<String> parse(String pattern) {
    String text = pattern.strip();
    if (pattern.length() > LENGTH_MAX) {
      throw EcsException.invalid(
          "filterPattern has up to %d characters, not %d.", LENGTH_MAX, pattern.length());
    } else if (text.startsWith("[")) {
      throw EcsException.invalid(
          "Space-delimited filter patterns, such as %s, are not supported. Use terms or %%regex%%.",
          text);
    }
    return text.startsWith("{") ? new JsonFilter(text).parse() : terms(new PatternScanner(text));
  }

  /** As in CloudWatch Logs, optional terms count only if there are no others. */
  private static Predicate<String> terms(PatternScanner text) {
    List<Predicate<String>> required = new ArrayList<>();
    List<Predicate<String>> optional = new ArrayList<>();
    while (!text.isAtEnd()) {
      if (text.take("?")) {
        optional.add(term(text));
      } else if (text.take("-")) {
        required.add(term(text).negate());
      } else {
        required.add(term(text));
      }
    }
    return required.isEmpty() && !optional.isEmpty()
        ? message -> optional.stream().anyMatch(term -> term.test(message))
        : message -> required.stream().allMatch(term -> term.test(message));
  }

  private static Predicate<String> term(PatternScanner text) {
    if (text.take("%")) {
      return regex(text);
    }
    String term = text.take("\"") ? text.quoted() : text.word("");
    return message -> message.contains(term);
  }

  /** Reads a regular expression after its opening percent sign. It may match any part. */
  static Predicate<String> regex(PatternScanner text) {
    String expression = text.until('%');
    // Counted repetitions multiply the size of the automaton when they are nested.
    if (expression.contains("(")) {
      throw text.invalid("a regular expression cannot have parentheses");
    }
    try {
      Pattern compiled = Pattern.compile(expression);
      return message -> compiled.matcher(message).find();
    } catch (PatternSyntaxException e) {
      throw text.invalid(String.valueOf(e.getMessage()));
    }
  }
}
