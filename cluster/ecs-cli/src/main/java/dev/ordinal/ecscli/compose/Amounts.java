package dev.ordinal.ecscli.compose;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads numbers, with the units of Compose. */
final class Amounts {
  private static final String NUMBER = "(\\d{1,18}(?:\\.\\d{0,18})?|\\.\\d{1,18})";
  private static final Pattern MEMORY = Pattern.compile("(?i)" + NUMBER + " ?(?:([kmgt])i?)?b?");
  private static final Pattern TIME = Pattern.compile(NUMBER + "(ns|us|µs|ms|s|m|h)");
  private static final int KIB_BITS = 10;
  private static final int CPU_OF_A_CORE = 1_024;

  private Amounts() {}

  static int integer(JsonNode node) {
    try {
      return Integer.parseInt(Forms.text(node).strip());
    } catch (NumberFormatException _) {
      throw Forms.expected("a whole number up to " + Integer.MAX_VALUE, node);
    }
  }

  /** Reads a number of cores, such as {@code 0.5}. Returns CPU units. */
  static int cpuUnits(JsonNode node) {
    if (!Forms.text(node).matches(NUMBER)) {
      throw Forms.expected("a number of cores, such as 0.5", node);
    }
    return fitting(Double.parseDouble(node.asString()) * CPU_OF_A_CORE, node);
  }

  /** Reads an amount of memory, in bytes or with a unit as in {@code 64m}. Returns MiB. */
  static int mib(JsonNode node) {
    Matcher amount = MEMORY.matcher(Forms.text(node).strip());
    if (!amount.matches()) {
      throw Forms.expected("an amount of memory, such as 64m", node);
    }
    String unit = Objects.requireNonNullElse(amount.group(2), "b").toLowerCase(Locale.ROOT);
    int bits = ("bkmgt".indexOf(unit) - 2) * KIB_BITS;
    double mib = Math.scalb(Double.parseDouble(amount.group(1)), bits);
    return fitting(mib > 0 ? Math.max(1, mib) : 0, node);
  }

  /** Reads a duration, such as {@code 1m30s}. Returns seconds, rounded up. */
  static int seconds(JsonNode node) {
    String text = Forms.text(node);
    Matcher part = TIME.matcher(text);
    double seconds = 0;
    int end = 0;
    while (part.region(end, text.length()).lookingAt()) {
      seconds += Double.parseDouble(part.group(1)) * secondsOf(part.group(2));
      end = part.end();
    }
    if (!text.equals("0") && (end == 0 || end < text.length())) {
      throw Forms.expected("a duration, such as 30s or 1m30s", node);
    }
    return fitting(Math.ceil(seconds), node);
  }

  private static double secondsOf(String unit) {
    return switch (unit) {
      case "h" -> 3_600;
      case "m" -> 60;
      case "s" -> 1;
      case "ms" -> 1e-3;
      case "ns" -> 1e-9;
      default -> 1e-6;
    };
  }

  private static int fitting(double amount, JsonNode node) {
    if (amount > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(Forms.brief(node) + " is too large");
    }
    return (int) amount;
  }
}
