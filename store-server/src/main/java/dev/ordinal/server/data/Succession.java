package dev.ordinal.server.data;

import java.util.UUID;

/**
 * Tells from two history IDs whether recoveries lead from one to the other. The low half of an ID
 * rises by one with each recovery, so every replica of a history knows its predecessors. The high
 * half is random, and keeps two recoveries of one history apart.
 */
public final class Succession {
  /** RFC 9562 leaves the bits of this version to the application. */
  private static final long VERSION = 8;

  private static final int VERSION_SHIFT = 12;
  private static final long VERSION_MASK = 0xfL << VERSION_SHIFT;

  /** Two unrelated IDs are this close with a probability of 2^-46. */
  private static final long RECOVERIES_MAX = 1 << 16;

  private Succession() {}

  /** Returns a new ID for a history that replaces {@code former}. */
  public static UUID after(UUID former) {
    long random = UUID.randomUUID().getMostSignificantBits() & ~VERSION_MASK;
    return new UUID(random | (VERSION << VERSION_SHIFT), former.getLeastSignificantBits() + 1);
  }

  /** Whether {@code history} began with a recovery. Those of 0.4.0 and before do not tell. */
  public static boolean isRecovered(UUID history) {
    return history.version() == VERSION;
  }

  /** Whether {@code later} has the same origin as {@code former}, and more recoveries. */
  public static boolean replaces(UUID later, UUID former) {
    long recoveries = later.getLeastSignificantBits() - former.getLeastSignificantBits();
    return isRecovered(later) && recoveries > 0 && recoveries <= RECOVERIES_MAX;
  }
}
