package dev.ordinal.journal.validation;

import dev.ordinal.journal.settings.ReplayRules;
import dev.ordinal.journal.transaction.Limits;

/**
 * What the ranges of one transaction may cost. Verdicts depend on it.
 *
 * @param keysMax the keys that it may write if it deletes a range, and those that its conditions
 *     may visit
 * @param readBytesMax of the ranges, keys and values that both read
 */
public record RangeLimits(int keysMax, long readBytesMax) {
  /** Ranges are read in pages, because the longest keys of a whole range would not fit the heap. */
  static final int PAGE_KEYS = Limits.STANDARD.operationsMax() + 1;

  /** {@code earlyKeysMax} applies under {@link ReplayRules#lacksBulkLimits}. */
  public static RangeLimits under(ReplayRules rules, int earlyKeysMax) {
    return new RangeLimits(
        rules.lacksBulkLimits() ? earlyKeysMax : Limits.BULK_KEYS_MAX,
        rules.lacksByteBounds() ? Long.MAX_VALUE : Evaluation.VISITED_BYTES_MAX);
  }

  /** Whether a transaction may write this many keys. A few keys may have any length. */
  boolean admit(int keys, long keyBytes) {
    return keys <= keysMax
        && (keys <= Limits.STANDARD.operationsMax() || keyBytes <= Limits.BULK_KEY_BYTES_MAX);
  }
}
