package dev.ordinal.journal.validation;

import dev.ordinal.journal.settings.FeatureLevel;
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

  /** The limits at {@code level}. {@code earlyKeysMax} applies below feature level 0.4. */
  public static RangeLimits at(FeatureLevel level, int earlyKeysMax) {
    return switch (level) {
      case V0_1, V0_2 -> new RangeLimits(earlyKeysMax, Long.MAX_VALUE);
      case V0_3 -> new RangeLimits(earlyKeysMax, Evaluation.VISITED_BYTES_MAX);
      case V0_4, V0_7, V0_8, V0_9, V0_10 ->
          new RangeLimits(Limits.BULK_KEYS_MAX, Evaluation.VISITED_BYTES_MAX);
    };
  }

  /** Whether a transaction may write this many keys. A few keys may have any length. */
  boolean admit(int keys, long keyBytes) {
    return keys <= keysMax
        && (keys <= Limits.STANDARD.operationsMax() || keyBytes <= Limits.BULK_KEY_BYTES_MAX);
  }
}
