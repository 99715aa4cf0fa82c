package dev.ordinal.demo.workload;

import java.util.regex.Pattern;

/**
 * Prevents CSV injection. A spreadsheet would run a cell such as {@code =1+1} as a formula, so an
 * apostrophe is put before it. Numbers are unchanged.
 */
public final class SpreadsheetText {
  private static final String MARK = "'";

  /** Also matches full-width characters, and leading blanks, which spreadsheets strip. */
  private static final Pattern FORMULA =
      Pattern.compile(
          "(?s)(?!\\s*[-+]?[0-9.]+(?:[eE][-+]?[0-9]+)?\\s*$)"
              + "'*\\s*[-=+@\\uFF0D\\uFF1D\\uFF0B\\uFF20].*");

  private SpreadsheetText() {}

  /** What is written for {@code cell}. */
  public static String written(String cell) {
    return FORMULA.matcher(cell).matches() ? MARK + cell : cell;
  }

  /** What was written as {@code text}. */
  static String read(String text) {
    return text.startsWith(MARK) && FORMULA.matcher(text).matches() ? text.substring(1) : text;
  }
}
