package dev.ordinal.scheduler.workload;

import java.util.regex.Pattern;

/**
 * Cells of CSV files as text. A spreadsheet would take one such as {@code =1+1} for a formula, and
 * carry it out; with an apostrophe before it, it is shown. Numbers stay numbers.
 */
public final class SpreadsheetText {
  private static final String MARK = "'";

  /** Also in the wide letters of Chinese and Japanese, and after blanks, which are cut off. */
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
