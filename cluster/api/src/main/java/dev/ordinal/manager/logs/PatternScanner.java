package dev.ordinal.manager.logs;

import dev.ordinal.manager.model.EcsException;

/** Reads the tokens of a filter pattern. Blanks between them are skipped. */
final class PatternScanner {
  private final String text;
  private int at;

  PatternScanner(String text) {
    this.text = text;
  }

  boolean isAtEnd() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at == text.length();
  }

  /** Passes {@code token} if it comes next. */
  boolean take(String token) {
    boolean isNext = !isAtEnd() && text.startsWith(token, at);
    at += isNext ? token.length() : 0;
    return isNext;
  }

  void expect(String token) {
    if (!take(token)) {
      throw invalid(token + " is expected");
    }
  }

  /** The characters up to a blank or one of {@code ends}; at least one. */
  String word(String ends) {
    int from = isAtEnd() ? text.length() : at;
    while (at < text.length()
        && !Character.isWhitespace(text.charAt(at))
        && ends.indexOf(text.charAt(at)) < 0) {
      at++;
    }
    if (at == from) {
      throw invalid("a word is expected");
    }
    return text.substring(from, at);
  }

  /** The characters before {@code end}, which is passed too. */
  String until(char end) {
    int found = text.indexOf(end, at);
    if (found < 0) {
      throw invalid("the closing " + end + " is missing");
    }
    String inside = text.substring(at, found);
    at = found + 1;
    return inside;
  }

  /** The text after an opening quote. A backslash protects a quote. */
  String quoted() {
    StringBuilder inside = new StringBuilder(until('"'));
    while (!inside.isEmpty() && inside.charAt(inside.length() - 1) == '\\') {
      inside.setCharAt(inside.length() - 1, '"');
      inside.append(until('"'));
    }
    return inside.toString();
  }

  EcsException invalid(String why) {
    return EcsException.invalid(
        "Invalid filter pattern %s: at character %d, %s.", text, at + 1, why);
  }
}
