package dev.ordinal.journal;

import java.time.Duration;

/**
 * The limits on unflushed state, see {@link dev.ordinal.journal.saving.SavePolicy#isFlushDue}. The
 * consensus log must keep a slot until it is flushed. The server always uses {@link #STANDARD};
 * only tests choose other limits.
 *
 * @param bytesMax the most bytes of applied commands
 * @param ageMax the longest time that a slot stays unflushed
 */
public record FlushPolicy(long bytesMax, Duration ageMax) {
  public static final FlushPolicy STANDARD = new FlushPolicy(64L << 20, Duration.ofSeconds(30));

  public FlushPolicy {
    if (bytesMax < 1 || ageMax.isNegative() || ageMax.isZero()) {
      throw new IllegalArgumentException(
          "a flush needs at least 1 byte and a positive age, was %d and %s"
              .formatted(bytesMax, ageMax));
    }
  }
}
