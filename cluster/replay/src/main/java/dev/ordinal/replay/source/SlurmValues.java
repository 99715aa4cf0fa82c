package dev.ordinal.replay.source;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the values that Slurm's {@code sacct} prints. Each method throws if it cannot. */
final class SlurmValues {
  private static final Set<String> NO_VALUE =
      Set.of("", "unknown", "none", "unlimited", "partition_limit", "invalid");
  private static final Pattern TIME =
      Pattern.compile("(?:(\\d{1,5})-)?(?:(\\d{1,6}):)?(\\d{1,6}):(\\d\\d)(?:\\.\\d+)?");
  private static final Pattern AMOUNT = Pattern.compile("(?i)(\\d{1,12}(?:\\.\\d+)?)([KMGTP]?)");
  private static final String UNITS = "KMGTP";
  private static final int STEP = 1_024;

  private SlurmValues() {}

  static boolean isMissing(String text) {
    return NO_VALUE.contains(text.toLowerCase(Locale.ROOT));
  }

  /** Returns the seconds of {@code [DAYS-][HOURS:]MINUTES:SECONDS}. */
  static long seconds(String text) {
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("a duration such as 01:30:00 or 2-00:00:00");
    }
    return Duration.ofDays(number(parts.group(1)))
        .plusHours(number(parts.group(2)))
        .plusMinutes(number(parts.group(3)))
        .plusSeconds(number(parts.group(4)))
        .toSeconds();
  }

  private static long number(@Nullable String digits) {
    return digits == null ? 0 : Long.parseLong(digits);
  }

  /** Returns a number, which Slurm may abbreviate, as in {@code 2K}. */
  static long count(String text) {
    return amount(text, 1);
  }

  /** Returns the MiB of an amount such as {@code 16G}. One without a unit is in MiB. */
  static long mib(String text) {
    return amount(text, text.matches("[\\d.]+") ? 1 : 1.0 / STEP / STEP);
  }

  private static long amount(String text, double scale) {
    Matcher parts = AMOUNT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("an amount such as 4 or 16G");
    }
    int power =
        parts.group(2).isEmpty() ? 0 : UNITS.indexOf(parts.group(2).toUpperCase(Locale.ROOT)) + 1;
    double amount = Math.ceil(Double.parseDouble(parts.group(1)) * Math.pow(STEP, power) * scale);
    if (amount > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("an amount that fits into 32 bits");
    }
    return (long) amount;
  }

  /** Returns the parts of a list such as {@code cpu=8,mem=16G,gres/gpu=2}. */
  static Map<String, String> resources(String text) {
    Map<String, String> amounts = new TreeMap<>();
    for (String part : Splitter.on(',').omitEmptyStrings().trimResults().split(text)) {
      int sign = part.lastIndexOf('=');
      if (sign < 1) {
        throw new IllegalArgumentException("a list such as cpu=8,mem=16G,node=1");
      }
      String name = part.substring(0, sign).strip().toLowerCase(Locale.ROOT);
      if (amounts.put(name, part.substring(sign + 1).strip()) != null) {
        throw new IllegalArgumentException("a list that has %s only once".formatted(name));
      }
    }
    return amounts;
  }
}
