package dev.ordinal.journal.pool;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Adds an allocation to the text of a pool, or takes it away. Every replica does that for each
 * candidate of a placement. Both texts are canonical, so one pass without checks of syntax
 * suffices.
 */
final class PoolSum {
  private static final int DIGITS_MAX = 19;

  private final byte[] pool;
  private final byte[] amounts;

  /** Most sums are as long as their pool, and then need no second array. */
  private byte[] result;

  /** The next byte to read of each text. */
  private int poolAt;

  private int amountsAt;

  /** The result has the pool's text up to here. */
  private int copied;

  private int written;

  private PoolSum(byte[] pool, byte[] amounts) {
    this.pool = pool;
    this.amounts = amounts;
    this.result = new byte[pool.length];
  }

  /** {@code sign} is 1 or -1. Returns null if a number would leave its bounds. */
  static byte @Nullable [] of(byte[] pool, byte[] amounts, int sign) {
    PoolSum sum = new PoolSum(pool, amounts);
    while (sum.amountsAt < amounts.length) {
      if (!sum.findDimension() || !sum.addToUse(sign * sum.readAmount())) {
        return null;
      }
    }
    return sum.addToCount(sign) ? sum.trimmed() : null;
  }

  private byte[] trimmed() {
    return written == result.length ? result : Arrays.copyOf(result, written);
  }

  /** Passes the next name of the amounts in both texts. Returns false if the pool lacks it. */
  private boolean findDimension() {
    int at = poolAt;
    while (at < pool.length) {
      for (int wanted = amountsAt; at < pool.length && pool[at] == amounts[wanted]; wanted++) {
        if (pool[at++] == '=') {
          poolAt = at;
          amountsAt = wanted + 1;
          return true;
        }
      }
      while (at < pool.length && pool[at] != ' ') {
        at++;
      }
      at++;
    }
    return false;
  }

  private long readAmount() {
    long number = 0;
    int at = amountsAt;
    for (; at < amounts.length && amounts[at] >= '0'; at++) {
      number = 10 * number + amounts[at] - '0';
    }
    amountsAt = at + 1;
    return number;
  }

  /** Also passes the byte after the number. */
  private long readNumber() {
    long number = 0;
    int at = poolAt;
    for (; at < pool.length && pool[at] >= '0'; at++) {
      number = 10 * number + pool[at] - '0';
    }
    poolAt = at + 1;
    return number;
  }

  private boolean addToUse(long amount) {
    int from = poolAt;
    long use = readNumber() + amount; // A sum that overflows is negative.
    int until = poolAt - 1;
    boolean isDimension = until < pool.length && pool[until] == '/';
    if (!isDimension || use < 0 || use > readNumber()) {
      return false;
    }
    replace(from, until, use);
    return true;
  }

  /** The count of allocations is the last number. */
  private boolean addToCount(int sign) {
    int from = pool.length;
    while (pool[from - 1] != '=') {
      from--;
    }
    poolAt = from;
    long count = readNumber() + sign;
    if (count < 0) {
      return false;
    }
    replace(from, poolAt - 1, count);
    copyUntil(pool.length);
    return true;
  }

  private void replace(int from, int until, long number) {
    copyUntil(from);
    copied = until;
    int first = written;
    written += digits(number);
    int length = written + pool.length - until;
    if (length > result.length) {
      result = Arrays.copyOf(result, length);
    }
    long rest = number;
    for (int at = written - 1; at >= first; at--) {
      result[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
  }

  private void copyUntil(int until) {
    System.arraycopy(pool, copied, result, written, until - copied);
    written += until - copied;
  }

  private static int digits(long number) {
    int digits = 1;
    for (long bound = 10; digits < DIGITS_MAX && number >= bound; bound *= 10) {
      digits++;
    }
    return digits;
  }
}
