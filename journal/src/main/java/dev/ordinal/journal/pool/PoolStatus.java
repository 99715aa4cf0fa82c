package dev.ordinal.journal.pool;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a pool has beside its capacity and its use.
 *
 * @param isName whether it is an exclusive name. That is closed, so old clients leave it alone
 * @param reserved the part of the use that is a reservation
 */
public record PoolStatus(boolean isClosed, boolean isName, Amounts reserved) {
  public static final PoolStatus OPEN = new PoolStatus(false, false, Amounts.NONE);
  static final PoolStatus NAME = new PoolStatus(true, true, Amounts.NONE);

  private static final String RESERVED = " reserved:";
  private static final String EXCLUSIVE = " exclusive";
  private static final String CLOSED = " closed";
  private static final Pattern RESERVED_TERM = Pattern.compile(RESERVED + "([^: ]+):(\\d+)");

  /** Picks its terms out of the text after a pool's count of allocations. */
  static PoolStatus parse(String terms) {
    SortedMap<String, Long> reserved = new TreeMap<>();
    RESERVED_TERM
        .matcher(terms)
        .results()
        .forEach(term -> reserved.put(term.group(1), Long.valueOf(term.group(2))));
    return new PoolStatus(terms.endsWith(CLOSED), terms.contains(EXCLUSIVE), Amounts.of(reserved));
  }

  public boolean isReserved() {
    return reserved.dimensions() > 0;
  }

  PoolStatus withClosed(boolean closed) {
    return new PoolStatus(closed, isName, reserved);
  }

  PoolStatus withReserved(Amounts amounts) {
    return new PoolStatus(isClosed, isName, amounts);
  }

  /** The end of a pool's text; each term follows a space. */
  String text() {
    if (!isClosed && !isReserved()) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    reserved.byName().forEach((name, amount) -> text.append(RESERVED + name + ":" + amount));
    return text + (isName ? EXCLUSIVE : "") + (isClosed ? CLOSED : "");
  }
}
