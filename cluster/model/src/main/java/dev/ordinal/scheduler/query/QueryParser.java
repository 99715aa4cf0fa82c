package dev.ordinal.scheduler.query;

import com.google.common.collect.Comparators;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Reads a query, letter by letter:
 *
 * <pre>
 * either     := both (("or" | "||") both)*
 * both       := single (("and" | "&amp;&amp;") single)*
 * single     := ("not" | "!") single | "(" either ")" | comparison
 * comparison := field operator value | field operator "[" value ("," value)* "]" | field existence
 * value      := word | 'text' | "text"
 * </pre>
 */
final class QueryParser {
  private static final int DEPTH_MAX = 50;

  private final String text;
  private int at;
  private int depth;

  /** The widest scope of the fields read so far. */
  private Field.Scope scope = Field.Scope.ATTRIBUTES;

  QueryParser(String text) {
    this.text = text;
  }

  /** Equal texts give equal queries, so that planners recognise a query of an earlier request. */
  private static final class Parsed implements InstanceQuery {
    private final String text;
    private final Predicate<Subject> holds;
    private final Field.Scope scope;

    Parsed(String text, Predicate<Subject> holds, Field.Scope scope) {
      this.text = text;
      this.holds = holds;
      this.scope = scope;
    }

    @Override
    public boolean matches(Subject instance) {
      return holds.test(instance);
    }

    @Override
    public boolean looksAtTasks() {
      return scope == Field.Scope.TASKS;
    }

    @Override
    public boolean looksOnlyAtAttributes() {
      return scope == Field.Scope.ATTRIBUTES;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Parsed query && text.equals(query.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }

    @Override
    public String toString() {
      return text;
    }
  }

  InstanceQuery parse() {
    if (text.length() > InstanceQuery.LENGTH_MAX) {
      throw new MalformedQueryException(
          "an expression has at most %d characters, this one %d"
              .formatted(InstanceQuery.LENGTH_MAX, text.length()));
    }
    Predicate<Subject> query = either();
    skipBlanks();
    if (at < text.length()) {
      throw expected("and, or, or the end");
    }
    return new Parsed(text, query, scope);
  }

  private Predicate<Subject> either() {
    Predicate<Subject> left = both();
    while (accept("or") || accept("||")) {
      left = left.or(both());
    }
    return left;
  }

  private Predicate<Subject> both() {
    Predicate<Subject> left = single();
    while (accept("and") || accept("&&")) {
      left = left.and(single());
    }
    return left;
  }

  private Predicate<Subject> single() {
    depth++;
    if (depth > DEPTH_MAX) {
      throw new MalformedQueryException(
          "an expression is at most %d levels deep".formatted(DEPTH_MAX));
    }
    Predicate<Subject> single;
    if (accept("not") || accept("!")) {
      single = single().negate();
    } else if (accept("(")) {
      single = either();
      expect(")");
    } else {
      single = comparison();
    }
    depth--;
    return single;
  }

  private Predicate<Subject> comparison() {
    skipBlanks();
    int start = at;
    while (at < text.length() && isPartOfName(text.charAt(at))) {
      at++;
    }
    String name = text.substring(start, at);
    Field field = Field.named(name);
    if (field == null) {
      at = start;
      throw expected("attribute:NAME, task:group or another field");
    }
    Operator operator = operator();
    if (!field.ordering().allows(operator)) {
      throw new MalformedQueryException(
          "%s cannot be compared by %s".formatted(name, operator.symbol()));
    }
    scope = Comparators.max(scope, field.scope());
    return condition(field, operator);
  }

  private Predicate<Subject> condition(Field field, Operator operator) {
    return switch (operator) {
      case EXISTS -> instance -> !field.values().apply(instance).isEmpty();
      case NOT_EXISTS -> instance -> field.values().apply(instance).isEmpty();
      case MATCHES -> any(field, pattern());
      case NOT_MATCHES -> any(field, pattern().negate());
      case EQUAL -> any(field, isOneOf(field, List.of(operand(field))));
      case NOT_EQUAL -> any(field, isOneOf(field, List.of(operand(field))).negate());
      case IN -> any(field, isOneOf(field, list(field)));
      case NOT_IN -> any(field, isOneOf(field, list(field)).negate());
      case GREATER -> compared(field, order -> order > 0);
      case GREATER_OR_EQUAL -> compared(field, order -> order >= 0);
      case LESS -> compared(field, order -> order < 0);
      case LESS_OR_EQUAL -> compared(field, order -> order <= 0);
    };
  }

  private static Predicate<Subject> any(Field field, Predicate<String> value) {
    return instance -> field.values().apply(instance).stream().anyMatch(value);
  }

  private static Predicate<String> isOneOf(Field field, List<String> operands) {
    return value -> operands.stream().anyMatch(each -> field.ordering().areEqual(value, each));
  }

  private Predicate<Subject> compared(Field field, IntPredicate order) {
    String operand = operand(field);
    return any(field, value -> order.test(field.ordering().compare(value, operand)));
  }

  private String operand(Field field) {
    return field.operand().apply(value());
  }

  private Operator operator() {
    for (Operator operator : Operator.values()) {
      if (operator.spellings().stream().anyMatch(this::accept)) {
        return operator;
      }
    }
    throw expected("an operator, such as == or matches");
  }

  private List<String> list(Field field) {
    List<String> operands = new ArrayList<>();
    expect("[");
    do {
      operands.add(operand(field));
    } while (accept(","));
    expect("]");
    return operands;
  }

  private Predicate<String> pattern() {
    String expression = value();
    try {
      Pattern compiled = Pattern.compile(expression);
      return value -> compiled.matcher(value).matches();
    } catch (PatternSyntaxException e) {
      throw new MalformedQueryException(
          "%s is no regular expression: %s".formatted(expression, e.getDescription()));
    }
  }

  private String value() {
    skipBlanks();
    int start = at;
    if (at < text.length() && (text.charAt(at) == '\'' || text.charAt(at) == '"')) {
      int end = text.indexOf(text.charAt(at), at + 1);
      if (end < 0) {
        throw new MalformedQueryException(
            "the quote at character %d has no end".formatted(start + 1));
      }
      at = end + 1;
      return text.substring(start + 1, end);
    }
    while (at < text.length() && !isAfterWord(text.charAt(at))) {
      at++;
    }
    if (at == start) {
      throw expected("a value");
    }
    return text.substring(start, at);
  }

  private static boolean isAfterWord(char letter) {
    return Character.isWhitespace(letter) || letter == ')' || letter == ']' || letter == ',';
  }

  private static boolean isPartOfName(char letter) {
    return Character.isLetterOrDigit(letter) || "_-.:/\\".indexOf(letter) >= 0;
  }

  /** Reads on behind {@code token} if it is next; one that ends in a letter has to end there. */
  private boolean accept(String token) {
    skipBlanks();
    int end = at + token.length();
    boolean isWord = Character.isLetter(token.charAt(token.length() - 1));
    boolean goesOn = isWord && end < text.length() && isPartOfName(text.charAt(end));
    if (goesOn || !text.regionMatches(true, at, token, 0, token.length())) {
      return false;
    }
    at = end;
    return true;
  }

  private void expect(String token) {
    if (!accept(token)) {
      throw expected(token);
    }
  }

  private void skipBlanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private MalformedQueryException expected(String what) {
    String found = at < text.length() ? "'" + text.substring(at) + "'" : "the end";
    return new MalformedQueryException(
        "expected %s at character %d, found %s".formatted(what, at + 1, found));
  }
}
