package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a pool has beside its capacity and its use.
 *
 * @param isName whether it is an exclusive name. That is closed, so old clients leave it alone
 * @param reserved the part of the use that is a reservation
 */
public record PoolStatus(boolean isClosed, boolean isName, Amounts reserved, PoolLabels labels) {
  public static final PoolStatus OPEN = new PoolStatus(false, false, Amounts.NONE);
  static final PoolStatus NAME = new PoolStatus(true, true, Amounts.NONE);

  private static final String RESERVED = " reserved:";
  private static final String EXCLUSIVE = " exclusive";
  private static final String CLOSED = " closed";
  private static final Pattern RESERVED_TERM = Pattern.compile(RESERVED + "([^: ]+):(\\d+)");

  /** Without labels. */
  public PoolStatus(boolean isClosed, boolean isName, Amounts reserved) {
    this(isClosed, isName, reserved, PoolLabels.NONE);
  }

  /** Picks its terms out of the text after a pool's count of allocations. */
  static PoolStatus parse(String terms) {
    SortedMap<String, Long> reserved = new TreeMap<>();
    RESERVED_TERM
        .matcher(terms)
        .results()
        .forEach(term -> reserved.put(term.group(1), Long.valueOf(term.group(2))));
    return new PoolStatus(
        terms.endsWith(CLOSED),
        terms.contains(EXCLUSIVE),
        reserved.isEmpty() ? Amounts.NONE : Amounts.of(reserved),
        PoolLabels.parse(terms));
  }

  public boolean isReserved() {
    return reserved.dimensions() > 0;
  }

  PoolStatus withClosed(boolean closed) {
    return new PoolStatus(closed, isName, reserved, labels);
  }

  PoolStatus withReserved(Amounts amounts) {
    return new PoolStatus(isClosed, isName, amounts, labels);
  }

  PoolStatus withLabels(PoolLabels others) {
    return new PoolStatus(isClosed, isName, reserved, others);
  }

  /** The end of a pool's text; each term follows a space. The caller must not change it. */
  byte[] text() {
    if (!isClosed && !isReserved()) {
      return labels.text();
    }
    StringBuilder text = new StringBuilder();
    reserved.byName().forEach((name, amount) -> text.append(RESERVED + name + ":" + amount));
    text.append(labels).append(isName ? EXCLUSIVE : "").append(isClosed ? CLOSED : "");
    return text.toString().getBytes(US_ASCII);
  }
}
