package dev.ordinal.scheduler.query;

import java.util.List;

/** What a comparison does. Where one spelling begins another, the longer one comes first. */
enum Operator {
  EQUAL("==", "equals"),
  NOT_EQUAL("!=", "not_equals"),
  GREATER_OR_EQUAL(">=", "greater_than_equal"),
  LESS_OR_EQUAL("<=", "less_than_equal"),
  GREATER(">", "greater_than"),
  LESS("<", "less_than"),
  MATCHES("=~", "matches"),
  NOT_MATCHES("!~", "not_matches"),
  IN("in", "in"),
  NOT_IN("!in", "not_in"),
  EXISTS("exists", "exists"),
  NOT_EXISTS("!exists", "not_exists");

  private final String symbol;
  private final String word;

  Operator(String symbol, String word) {
    this.symbol = symbol;
    this.word = word;
  }

  String symbol() {
    return symbol;
  }

  List<String> spellings() {
    return List.of(symbol, word);
  }

  boolean isOrder() {
    return this == GREATER || this == GREATER_OR_EQUAL || this == LESS || this == LESS_OR_EQUAL;
  }
}
