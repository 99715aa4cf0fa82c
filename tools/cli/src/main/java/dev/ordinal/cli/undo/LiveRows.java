package dev.ordinal.cli.undo;

import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.LeaseTrace;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Fits a copied row to the row that it replaces, which may depend on leases that are alive. */
public final class LiveRows {
  /** A repeated command finds that its keys have aged by this much, and leaves them. */
  private static final long AGED_MILLIS_MAX = 60_000;

  /** Or by this part of a short time to live. */
  private static final long AGED_PART = 8;

  private LiveRows() {}

  /** {@code counter} as it is when its claims, which sum to {@code claimed}, have all ended. */
  public static Counter unclaimed(Counter counter, long claimed) {
    return new Counter(counter.value() - claimed, counter.low(), counter.high());
  }

  /**
   * The write that replaces {@code present} with {@code wanted}. The live claims on a counter stay,
   * on top of its new value. Throws {@link GuardedWriter.Stopped} if they cannot.
   */
  static KeyDifference write(
      Key key, @Nullable KeyContent present, LeaseTrace trace, @Nullable KeyContent wanted) {
    if (present == null
        || !(present.content() instanceof Counter)
        || wanted == null
        || !(wanted.content() instanceof Counter(long value, long low, long high))) {
      return new KeyDifference(key, present, wanted);
    }
    if (trace.claimed().isEmpty()) {
      throw new GuardedWriter.Stopped(
          "the store cannot tell the claims on %s; upgrade all its replicas".formatted(key));
    }
    BigInteger sum = BigInteger.valueOf(value).add(BigInteger.valueOf(trace.claimed().getAsLong()));
    if (sum.bitLength() >= Long.SIZE || sum.longValue() < low || sum.longValue() > high) {
      throw new GuardedWriter.Stopped(
          "with its live claims, %s would be %d, outside %d to %d; end them, or leave it out"
              .formatted(key, sum, low, high));
    }
    return new KeyDifference(
        key, present, KeyContent.permanent(Stored.of(new Counter(sum.longValue(), low, high))));
  }

  /**
   * Whether {@code write} would only give a time to live to a key that should keep its end: one
   * that belongs to a lease, or ends at about that time already.
   */
  static boolean keepsItsEnd(KeyDifference write, LeaseTrace present) {
    KeyContent after = write.after();
    if (after == null || !after.hasTimeToLive() || !write.isOnlyOtherEnd()) {
      return false;
    }
    if (!write.isOnlyOtherTimeToLive() || after.ttlMillis() == 0) {
      return true;
    }
    long excess = present.remainingMillis().orElse(after.ttlMillis()) - after.ttlMillis();
    return Math.abs(excess) <= Math.min(after.ttlMillis() / AGED_PART, AGED_MILLIS_MAX);
  }
}
