package dev.ordinal.testsupport.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How many tests ended in which way. */
public record Tally(long passed, long failed, long skipped) {
  public static final Tally NONE = new Tally(0, 0, 0);
  public static final Tally PASSED = new Tally(1, 0, 0);
  public static final Tally FAILED = new Tally(0, 1, 0);

  private static final Pattern TEXT =
      Pattern.compile("(\\d+) passed, (\\d+) failed, (\\d+) skipped");

  /** Reads what {@link #toString} wrote. */
  public static Tally parse(String text) {
    Matcher match = TEXT.matcher(text);
    if (!match.matches()) {
      throw new IllegalArgumentException("'" + text + "' is no tally such as '" + NONE + "'");
    }
    return new Tally(
        Long.parseLong(match.group(1)),
        Long.parseLong(match.group(2)),
        Long.parseLong(match.group(3)));
  }

  public Tally plus(Tally other) {
    return new Tally(passed + other.passed, failed + other.failed, skipped + other.skipped);
  }

  @Override
  public String toString() {
    return passed + " passed, " + failed + " failed, " + skipped + " skipped";
  }
}
