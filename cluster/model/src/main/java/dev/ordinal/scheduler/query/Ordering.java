package dev.ordinal.scheduler.query;

import com.google.common.collect.Iterables;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** How values compare. */
enum Ordering {
  /** Attributes: as numbers if both are, otherwise letter by letter. */
  ANY,
  /** Texts without an order. */
  TEXT,
  /** Whole numbers. */
  NUMBER,
  /** Numbers with dots between them, the first one counting most: 1.9.0 comes before 1.14. */
  VERSION;

  private static final Pattern NUMERAL = Pattern.compile("-?\\d{1,30}(\\.\\d{1,30})?");

  int compare(String left, String right) {
    return switch (this) {
      case ANY, NUMBER ->
          NUMERAL.matcher(left).matches() && NUMERAL.matcher(right).matches()
              ? new BigDecimal(left).compareTo(new BigDecimal(right))
              : left.compareTo(right);
      case TEXT -> left.compareTo(right);
      case VERSION -> compareVersions(List.of(left.split("\\.")), List.of(right.split("\\.")));
    };
  }

  boolean areEqual(String left, String right) {
    return this == ANY ? left.equals(right) : compare(left, right) == 0;
  }

  boolean allows(Operator operator) {
    return switch (this) {
      case ANY -> true;
      case TEXT -> !operator.isOrder();
      case NUMBER, VERSION ->
          operator.isOrder() || operator == Operator.EQUAL || operator == Operator.NOT_EQUAL;
    };
  }

  private static int compareVersions(List<String> left, List<String> right) {
    return IntStream.range(0, Math.max(left.size(), right.size()))
        .map(i -> ANY.compare(Iterables.get(left, i, "0"), Iterables.get(right, i, "0")))
        .filter(order -> order != 0)
        .findFirst()
        .orElse(0);
  }
}
