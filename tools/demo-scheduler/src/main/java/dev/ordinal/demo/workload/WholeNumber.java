package dev.ordinal.demo.workload;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whole numbers as people and spreadsheets write them: {@code 12000}, {@code 12000.0}, {@code 12
 * 000}, {@code 1,200,000} or {@code 12.000,00}.
 */
final class WholeNumber {
  private static final Pattern PLAIN = Pattern.compile("(?U)[-+]?\\d+");

  /** Groups of three digits with the same mark between them, and perhaps decimals that are zero. */
  private static final Pattern GROUPED =
      Pattern.compile(
          "([-+]?[1-9]\\d{0,2}(?:(?<mark>[.,'\\u2019 \\u00a0\\u2009\\u202f])\\d{3}"
              + "(?:\\k<mark>\\d{3})*))(?:(?!\\k<mark>)[.,]0+)?");

  private static final Pattern DECIMALS = Pattern.compile("([-+]?\\d+)[.,]0+");

  /** As spreadsheets write long numbers; with all digits, or some were lost. */
  private static final Pattern SCIENTIFIC =
      Pattern.compile("[-+]?\\d(?:\\.(?<decimals>\\d+))?[eE]\\+?(?<exponent>\\d{1,2})");

  /** One mark before three digits: it can divide thousands, or begin the decimals. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[-+]?[1-9]\\d{0,2}[.,]\\d{3}");

  private WholeNumber() {}

  static boolean isAmbiguous(String text) {
    return AMBIGUOUS.matcher(text).matches();
  }

  /** Throws {@link NumberFormatException} if {@code text} is no whole number, or ambiguous. */
  static long parse(String text) {
    if (PLAIN.matcher(text).matches()) {
      return Long.parseLong(text);
    }
    Matcher scientific = SCIENTIFIC.matcher(text);
    if (scientific.matches()
        && Integer.parseInt(scientific.group("exponent"))
            <= Objects.requireNonNullElse(scientific.group("decimals"), "").length()) {
      return exact(text);
    }
    for (Pattern form : new Pattern[] {GROUPED, DECIMALS}) {
      Matcher number = form.matcher(text);
      if (number.matches() && !isAmbiguous(text)) {
        return Long.parseLong(number.group(1).replaceAll("[^-+0-9]", ""));
      }
    }
    throw new NumberFormatException("not a whole number: " + text);
  }

  private static long exact(String text) {
    try {
      return new BigDecimal(text).longValueExact();
    } catch (ArithmeticException fraction) {
      throw new NumberFormatException("not a whole number: " + text);
    }
  }
}
