package dev.ordinal.journal.retention;

/**
 * How much history is kept. History beyond any of the limits may be collected. 0 means no limit.
 *
 * @param ordersMax order IDs after the floor
 * @param bytesMax of the records after the floor, each as {@code RecordSize} counts it
 * @param ageMillisMax the age of the oldest readable state, in replicated time
 */
public record RetentionPolicy(long ordersMax, long bytesMax, long ageMillisMax) {
  /** What a store begins with. */
  public static final RetentionPolicy STANDARD =
      new RetentionPolicy(4L << 20, 2L << 30, 86_400_000);

  public RetentionPolicy {
    if (ordersMax < 0 || bytesMax < 0 || ageMillisMax < 0) {
      throw new IllegalArgumentException(
          "bounds of retention are 0 (none) or more, were %d order IDs, %d bytes, %d milliseconds"
              .formatted(ordersMax, bytesMax, ageMillisMax));
    }
  }
}
