package dev.ordinal.journal.settings;

/**
 * The behaviour that all replicas of a store have agreed on. A replica of a newer version acts like
 * the older ones until the leader raises the level by a command in the log, so verdicts stay equal
 * during a rolling upgrade. The level never falls.
 *
 * <p>The levels below {@link #OLDEST_SERVED} exist only to replay a log. {@link ReplayRules} says
 * how they differ.
 */
public enum FeatureLevel {
  /** The level before the first slot of every log, so that all versions replay a log alike. */
  V0_1(0, "0.1"),
  V0_2(1, "0.2"),
  V0_3(2, "0.3"),
  V0_4(3, "0.4"),
  V0_7(4, "0.7"),
  V0_8(5, "0.8"),
  V0_9(6, "0.9"),

  /**
   * Pools have labels. A time to live needs no lease, and can be extended. Every member refuses
   * calls that are meant for another store.
   */
  V0_10(7, "0.10");

  /** The lowest level at which this program admits a request, and that a peer must support. */
  public static final FeatureLevel OLDEST_SERVED = V0_9;

  /** The highest level that this program supports. */
  public static final FeatureLevel NEWEST = V0_10;

  private final int number;
  private final String version;

  FeatureLevel(int number, String version) {
    this.number = number;
    this.version = version;
  }

  /** Throws {@link IllegalArgumentException} if this program does not know the level. */
  public static FeatureLevel of(int number) {
    for (FeatureLevel level : values()) {
      if (level.number == number) {
        return level;
      }
    }
    throw new IllegalArgumentException("unknown feature level " + number);
  }

  /** Identifies the level in the log, on disk and between peers. */
  public int number() {
    return number;
  }

  /** The first version of Ordinal that supports the level, such as {@code 0.9}. */
  public String version() {
    return version;
  }

  public boolean isAtLeast(FeatureLevel other) {
    return number >= other.number;
  }

  /** The higher of this level and {@code other}. */
  public FeatureLevel max(FeatureLevel other) {
    return isAtLeast(other) ? this : other;
  }
}
