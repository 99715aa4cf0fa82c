package dev.ordinal.consensus.core;

/** A limit on the number of items and on their total size. */
public record Quota(int countMax, long bytesMax) {
  public Quota {
    if (countMax < 1 || bytesMax < 1) {
      throw new IllegalArgumentException(
          "bounds must be positive, were %d and %d bytes".formatted(countMax, bytesMax));
    }
  }

  /** Whether {@code count} items of {@code bytes} in total are within the limit. */
  public boolean admit(int count, long bytes) {
    return count <= countMax && bytes <= bytesMax;
  }
}
