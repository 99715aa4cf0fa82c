package dev.ordinal.server.config;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a size of memory as people type it. The launcher accepts the same spellings. */
public final class MemorySize {
  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,7}(?:\\.\\d{1,3})?) *([mgt])i?b?", Pattern.CASE_INSENSITIVE);

  private MemorySize() {}

  /** All units count in powers of two, as the JVM's do. Throws {@link ConfigRefused}. */
  public static long mibOf(String typed) {
    Matcher size = SIZE.matcher(typed);
    if (!size.matches()) {
      throw new ConfigRefused(
          "--memory '%s' is no size; give a number and a unit, such as 512m, 1.5g or 8GiB"
              .formatted(typed));
    }
    int shift = 10 * "mgt".indexOf(size.group(2).toLowerCase(Locale.ROOT));
    return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1L << shift)).longValue();
  }
}
