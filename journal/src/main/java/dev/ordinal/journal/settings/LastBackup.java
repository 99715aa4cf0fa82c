package dev.ordinal.journal.settings;

/**
 * The newest backup that the store was told of. No outcome depends on it.
 *
 * @param order the last order ID that it can restore
 * @param completeAtMillis it has every commit acknowledged before this wall-clock time, since 1970
 *     UTC; 0 if there is no backup, or if it was found damaged
 */
public record LastBackup(long order, long completeAtMillis) {
  public static final LastBackup NONE = new LastBackup(0, 0);

  public LastBackup {
    if (order < 0 || completeAtMillis < 0) {
      throw new IllegalArgumentException(
          "a backup needs an order ID and a time from 0 to 2^63 - 1, were %s and %s"
              .formatted(Long.toUnsignedString(order), Long.toUnsignedString(completeAtMillis)));
    }
  }
}
