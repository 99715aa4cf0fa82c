package dev.ordinal.common;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes such as {@code 4g}, and CPU such as {@code 2cores}. Each constant is the unit of its
 * result, and of a bare number.
 */
@Internal
public enum Amount {
  BYTES("bytes"),
  MEBIBYTES("MiB"),
  /** A core has 1,024, as in ECS. */
  CPU_UNITS("CPU units"),
  /** A core has 1,000, as in traces. */
  MILLICORES("thousandths of a core");

  private static final Pattern BARE = Pattern.compile("[+-]?\\d{1,100}");
  private static final String NUMBER = "(?i)(\\d{1,15}(?:\\.\\d{1,3})?) *";

  /** The launcher accepts the same spellings for the memory of a replica. */
  private static final Pattern SIZE = Pattern.compile(NUMBER + "(b|[kmgt]i?b?)");

  private static final Pattern CPU = Pattern.compile(NUMBER + "(core|vcpu|unit)s?");

  /** Less than a tenth of a core is more likely a number of cores. */
  private static final Pattern FEW = Pattern.compile("[1-9]\\d?");

  private final String plural;

  Amount(String plural) {
    this.plural = plural;
  }

  /** Rounds down, but not to 0, which often means no limit. The caller checks the range. */
  public BigInteger parse(String text) {
    if (BARE.matcher(text).matches()) {
      return new BigInteger(text);
    }
    Matcher parts = (isCpu() ? CPU : SIZE).matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "write %s, or a whole number of %s, not '%s'"
              .formatted(
                  isCpu() ? "CPU such as 2cores or 0.5cores" : "a size such as 512m or 1.5g",
                  plural,
                  Printable.of(text)));
    }
    BigDecimal exact =
        new BigDecimal(parts.group(1)).multiply(factor(parts.group(2).toLowerCase(Locale.ROOT)));
    if (exact.signum() > 0 && exact.compareTo(BigDecimal.ONE) < 0) {
      throw new IllegalArgumentException(
          "'%s' is too little for a value that counts whole %s".formatted(text, plural));
    }
    return exact.toBigInteger();
  }

  /** Returns a warning if {@code text} is a bare number that was probably meant as cores. */
  public Optional<String> warning(String name, String text) {
    return isCpu() && FEW.matcher(text).matches()
        ? Optional.of(
            "warning: %1$s %2$s means %2$s/%3$s of a core; write %2$scores or %2$sunits"
                .formatted(name, text, factor("core")))
        : Optional.empty();
  }

  private boolean isCpu() {
    return this == CPU_UNITS || this == MILLICORES;
  }

  private BigDecimal factor(String unit) {
    return switch (this) {
      case BYTES -> BigDecimal.valueOf(1024).pow("bkmgt".indexOf(unit.charAt(0)));
      case MEBIBYTES -> BYTES.factor(unit).divide(BYTES.factor("m"));
      case CPU_UNITS -> BigDecimal.valueOf(unit.equals("unit") ? 1 : 1024);
      case MILLICORES -> BigDecimal.valueOf(unit.equals("unit") ? 1 : 1000);
    };
  }
}
